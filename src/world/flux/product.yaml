name: Flux
checkedAgainst: memory
en: Applies simulated repositories, such as podinfo and small charts. Bootstrapping is not supported, because the
  simulated GitHub is read-only. Dependencies, alerts and image updates are not simulated.
de: Flux wendet an, was die simulierte Welt hat (podinfo, kleine Charts). Ein Bootstrap geht nicht, weil niemand auf
  GitHub schreiben kann; Abhängigkeiten, Alarme und Updates von Images kennt es nicht.
