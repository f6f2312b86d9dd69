name: Trivy
checkedAgainst: memory
en: "trivy and bom scan nothing: they give a teaching sample of some 40 vulnerabilities. For a few common images they
  guess system and findings from name and tag. All others are “not known”, and fail with --exit-code."
de: "trivy und bom prüfen nichts: Sie zeigen ein Lehrbeispiel aus etwa 40 Schwachstellen. Für einige gängige Images
  raten sie System und Funde nach Name und Tag. Alle anderen sind „not known“ und scheitern mit --exit-code."
