name: MongoDB, mongosh, mongo-express
checkedAgainst: memory
en: Stores documents. mongodump is a stand-in.
de: Behält Dokumente. mongodump ist ein Ersatz.
