name: KodeKloud, CKAD Exercises
needs: [sql-databases]
checkedAgainst: memory
en: Images of labs for CKA, CKAD and CKS.
de: Images aus Labs für CKA, CKAD und CKS.
