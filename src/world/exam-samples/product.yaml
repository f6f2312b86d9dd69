name: KodeKloud, CKAD Exercises
needs: [sql-databases]
checkedAgainst: memory
en: Includes images from CKA, CKAD and CKS labs.
de: Images aus Labs für CKA, CKAD und CKS.
