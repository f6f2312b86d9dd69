name: Docker Voting App
needs: [redis, sql-databases]
checkedAgainst: memory
en: The vote, worker and result services collect and count votes.
de: vote, worker und result zählen Stimmen.
