name: Vertical Pod Autoscaler (VPA)
checkedAgainst: memory
en: Recommendations are based on one sample per minute over the last day. The samples are lost when the recommender’s
  pod restarts.
de: Der Vertical Pod Autoscaler geht nach den Messungen des letzten Tages, einer pro Minute, und vergisst sie mit
  seinem Pod.
