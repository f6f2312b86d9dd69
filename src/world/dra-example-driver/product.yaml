name: DRA Example Driver
checkedAgainst: documentation
en: Offers made-up GPUs. Its ResourceSlices stay when it goes.
de: Bietet erfundene GPUs an. Seine ResourceSlices bleiben, wenn er geht.
