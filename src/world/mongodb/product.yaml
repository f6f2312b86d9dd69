name: MongoDB, mongosh, mongo-express
checkedAgainst: memory
en: Keeps documents. mongodump is a stand-in.
de: Behält Dokumente. mongodump ist ein Ersatz.
