name: Kubernetes by Example, EKS Workshop, Stack Simplify
needs: [base, mongodb, redis, sql-databases]
checkedAgainst: memory
en: Includes sample apps from these and other courses.
de: Beispiele dieser und anderer Kurse.
