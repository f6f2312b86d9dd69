name: Course Labs
needs: [kubernetes-in-a-month-of-lunches]
checkedAgainst: memory
en: Images such as sixeyed/configurable.
de: Images wie sixeyed/configurable.
