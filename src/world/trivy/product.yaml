name: Trivy
checkedAgainst: memory
en: trivy and bom do not scan images. They report from a teaching sample of about 40 vulnerabilities. For a few common
  images, they infer the operating system and findings from the name and tag. All other images are reported as “not
  known”, and fail with --exit-code.
de: "trivy und bom prüfen nichts: Sie zeigen ein Lehrbeispiel aus etwa 40 Schwachstellen. Für einige gängige Images
  raten sie System und Funde nach Name und Tag. Alle anderen sind „not known“ und scheitern mit --exit-code."
