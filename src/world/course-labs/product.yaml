name: Course Labs
needs: [kubernetes-in-a-month-of-lunches]
checkedAgainst: memory
en: Includes images such as sixeyed/configurable.
de: Images wie sixeyed/configurable.
