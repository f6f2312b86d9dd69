name: DRA Example Driver
checkedAgainst: documentation
en: Advertises simulated GPUs. Its ResourceSlices remain after the driver is removed.
de: Bietet erfundene GPUs an. Seine ResourceSlices bleiben, wenn er geht.
