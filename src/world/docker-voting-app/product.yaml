name: Docker Voting App
needs: [redis, sql-databases]
checkedAgainst: memory
en: vote, worker and result count votes.
de: vote, worker und result zählen Stimmen.
