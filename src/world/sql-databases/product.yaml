name: MySQL, MariaDB, PostgreSQL
checkedAgainst: memory
en: "MySQL, MariaDB and PostgreSQL keep tables on their volumes and know the SQL of first exercises: no joins, groups
  or transactions. Rights go by database; a copy asks its source when somebody reads. The clients are mysql and psql."
de: "MySQL, MariaDB und PostgreSQL behalten Tabellen auf ihren Volumes und können das SQL erster Übungen: keine Joins,
  Gruppen oder Transaktionen. Rechte gelten je Datenbank; eine Kopie fragt ihre Quelle, wenn jemand liest. Die Clients
  sind mysql und psql."
