name: Drupal, Memcached, phpMyAdmin, Sock Shop, Volcano
checkedAgainst: memory
en: These applications start, but most of their behavior is not simulated.
de: Sie starten und tun kaum mehr.
