name: Drupal, Memcached, phpMyAdmin, Sock Shop, Volcano
checkedAgainst: memory
en: They start, and do little more.
de: Sie starten und tun kaum mehr.
