name: Kubernetes by Example, EKS Workshop, Stack Simplify
needs: [base, mongodb, redis, sql-databases]
checkedAgainst: memory
en: Sample apps of these and other courses.
de: Beispiele dieser und anderer Kurse.
