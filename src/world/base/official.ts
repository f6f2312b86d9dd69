/** Docker official images for which only the name and port are modeled. */
export const OFFICIAL =
  "adminer:8080 aerospike alt amazoncorretto api-firewall arangodb:8529 backdrop bonita " +
  "buildpack-deps caddy:80 cassandra:9042 chronograf:8888 cirros clearlinux clefos clickhouse:8123 clojure " +
  "composer convertigo couchbase:8091 couchdb:5984 crate crux dart docker " +
  "eclipse-mosquitto:1883 eclipse-temurin eggdrop elixir emqx:1883 erlang express-gateway " +
  "flink:8081 fluentd friendica gazebo gcc geonetwork ghost:2368 gradle groovy haskell haxe " +
  "hello-seattle hitch hola-mundo hylang ibm-semeru-runtimes ibmjava influxdb:8086 irssi jenkins:8080 " +
  "jetty:8080 joomla:80 jruby julia kaazing-gateway kapacitor kibana:5601 known kong:8000 krakend lightstreamer " +
  "liquibase logstash mageia matomo:80 maven mediawiki:80 mongo-express:8081 monica mono nats:4222 " +
  "nats-streaming neo4j:7474 neurodebian nextcloud:80 notary nuxeo odoo:8069 open-liberty opensuse orientdb " +
  "percona photon php-zendserver plone postfixadmin pypy r-base rakudo-star rapidoid " +
  "redmine:3000 rethinkdb rocket.chat:3000 ros rust sapmachine satosa silverpeas sl solr:8983 " +
  "sonarqube:9000 sourcemage spark spiped storm swarm swift swipl telegraf thrift tomee " +
  "ubuntu-debootstrap ubuntu-upstart unit varnish websphere-liberty xwiki yourls znc";
