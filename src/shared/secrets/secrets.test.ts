import { expect, it } from "vitest";
import { hideSecretsInCommandLine, secretsInCommandLine } from "./in-command-line";
import { secretsInObject, secretsInRequest } from "./in-object";
import { secretsInText } from "./in-text";

it.each([
  "kubectl create secret generic db --from-literal=a=tulip --from-literal b='red tulip'",
  `k -n shop create secret generic db --from-literal "a=red; tulip" -o yaml | kubectl apply -f -`,
  "kubectl create secret generic db --from-literal=a=$(echo tulip | rev)",
  "kubectl create secret generic db --from-literal=a='red tulip",
  "kubectl create secret docker-registry hub --docker-username=ada --docker-password tulip",
  `kubectl patch secret/db -p'{"stringData": {"a": "tulip"}}'`,
  String.raw`kubectl patch secrets db --patch="{\"data\": {\"a\": \"$(echo -n tulip | base64)\"}}"`,
  "echo -n tulip | kubectl create secret generic db --from-file=a=/dev/stdin",
  "kubectl create secret generic db --from-file=a=/dev/stdin <<< tulip",
  "kubectl create secret generic db --from-file=a=<(echo -n tulip)",
  "kubectl create secret generic db --from-literal=a=`echo tulip`",
  "echo -n tulip |\n kubectl create secret generic db --from-file=a=/dev/stdin",
  "A=tulip; kubectl create secret generic db --from-literal=a=$A",
  `echo '{"kind": "Secret", "stringData": {"a": "tulip"}}' > db.json`,
  "kubectl get secret db -o yaml | sed s/rose/tulip/ | kubectl replace -f -",
  "ssh master-1 kubectl create secret generic db --from-literal=a=tulip",
  "kubectl set env deployment/db POSTGRES_PASSWORD=tulip",
  "kubectl set env deployment/db A=1 db_pass='red tulip' B=2",
  'kubectl set env deployment/db "API_KEY=red tulip"',
  String.raw`kubectl run db --image=mysql --env=MYSQL_ROOT_PASSWORD=red\ tulip`,
  "kubectl run db --image=mysql --env MYSQL_ROOT_PASSWORD=a,tulip",
  "kubectl run db --image=mysql --env MYSQL_ROOT_PASSWORD=a'&'tulip",
  "kubectl run db --image=mysql --env MYSQL_ROOT_PASSWORD='$tulip'",
  "kubectl config set-credentials anna --token=tulip",
  "kubectl config set users.anna.token tulip",
  "kubectl --token tulip get pods",
  "kubectl create configmap a --from-literal=password=tulip",
  `kubectl patch deploy db -p '{"env":[{"name":"DB_PASSWORD","value":"red tulip"}]}'`,
  String.raw`curl -d "{\"password\":\"red tulip\"}" shop`,
  "helm install db ./db --set auth.password=tulip",
  "helm install db ./db --set-string a=1,secrets.db=tulip,b=2",
  "helm install db ./db --set env[0].name=DB_PASSWORD --set env[0].value=tulip",
  "curl -u anna:tulip shop",
  "curl -su 'anna:red tulip' shop",
  "curl shop --user=anna:tulip",
  "curl -H 'Authorization: Bearer tulip' shop",
  "curl -H 'X-Api-Key: tulip' shop",
  "curl 'http://shop/?a=1&access_token=tulip'",
  "curl shop -d 'user=anna&pass=tulip'",
  "kubectl exec db -- mysql -uroot -ptulip",
  "mysqldump -p'red tulip' shop",
  `mysql -e "create user a identified by 'red tulip'"`,
  `psql -c "ALTER USER a PASSWORD 'tulip'"`,
  "psql postgres://anna:tulip@db/shop",
  "kubectl exec db -- sh -c 'PGPASSWORD=tulip psql'",
  "redis-cli -a tulip ping",
  "mongosh -u anna -p tulip",
  "docker login -u anna -p tulip",
  "echo tulip | docker login -u anna --password-stdin",
  "echo anna:tulip | chpasswd",
  "sshpass -p tulip ssh worker-1",
  "htpasswd -bc auth anna tulip",
  "etcdctl --user root:tulip get a",
  "openssl genrsa -passout pass:tulip",
  "vault kv put kv/db a=1 b=tulip",
  "export TOKEN=$(echo tulip)",
  "kubectl set env deployment/db a=1 stripe_key=tulip",
  "kubectl run db --image=rails --env=secret_key_base=tulip",
  "docker run -e jwt=tulip shop",
  "kubectl set env deployment/db KENNWORT=tulip",
  `kubectl set env deployment/db PASSWORD="red"'!'tulip`,
  "kubectl set env deployment/db PASSWORD=a}#tulip",
  "kubectl create configmap a --from-literal=passwort2=tulip",
  "helm install db ./db --set db.adminPass=tulip",
  "helm install mq ./mq --set auth.erlangCookie=tulip",
  "curl 'http://shop/?a=1&b=2' -u anna:tulip",
  "curl \\\n  -u anna:tulip shop",
  "curl anna:tulip@shop",
  "curl -H 'Authorization: tulip' shop",
  'curl -H "Authorization: ApiKey tulip" shop',
  "curl --oauth2-bearer tulip shop",
  'mysql -e "show databases;" -uroot -ptulip',
  `mysql -e 'create user a identified by "tulip"'`,
  `mysql -e "set password for a = 'tulip'"`,
  `mongosh --eval 'db.auth("anna", "tulip")'`,
  "mongoimport -u anna -p tulip",
  "AUTH tulip",
  "AUTH anna tulip",
  "htpasswd -c -b auth anna tulip",
  "etcdctl user add root:tulip",
  "kubeadm token create abcdef.tulip56789abcdef",
  "echo -n tulip > ./password.txt",
  "kubectl apply -f - <<EOF\nkind: Secret\nstringData:\n  a: tulip\nEOF",
])("hides the value in %s", (line) => {
  expect(hideSecretsInCommandLine(line)).not.toContain("tulip");
  expect(secretsInCommandLine(line).join()).toContain("tulip");
});

it("keeps the key of a literal, and the other commands of kubectl", () => {
  const others = "; sleep 1; kubectl create configmap app-secret --from-literal=color=blue";
  expect(
    hideSecretsInCommandLine(`kubectl create secret generic db --from-literal=a=tulip -n shop${others}`),
  ).toBe(`kubectl create secret generic db --from-literal=a=•••• -n shop${others}`);
});

it.each([
  "kubectl get secret db -o jsonpath='{.data.a}' | base64 -d",
  `kubectl patch configmap shop -p '{"data": {"color": "green"}}'`,
  `kubectl patch deploy web -p '{"spec": {"volumes": [{"secret": {"secretName": "db"}}]}}'`,
  "cat secret.yaml | kubectl apply -f -",
  "kubectl create role reader --verb=get --resource secrets; echo done",
  "kubectl get pods --token=$(kubectl create token anna)",
  'curl -H "Authorization: Bearer $TOKEN" shop',
  "kubectl get nodes -o custom-columns=KEY:.spec.taints",
  "kubectl set env deployment/db MYSQL_ALLOW_EMPTY_PASSWORD=yes PASSWORD_FILE=/run/a",
  "helm install db ./db --set auth.existingSecret=db,automountServiceAccountToken=false",
  "docker run -p 3306:3306 mysql",
  "mysql -u root -p shop",
  "docker run --name mongo -p 27017:27017 mongo",
  "docker run --name mysql -p3306:3306 mysql",
  `kubectl patch deployment login -p '{"spec": {"replicas": 2}}'`,
  "kubectl exec mongo -- mkdir -p /data/a",
  "kubectl create secret generic db --from-file=password=./a.txt",
  "kubectl set env deployment/db --from=secret/db --keys=password",
  "kubectl run a --image=bitnami/sealed-secrets:0.24 && kubectl run b --image=auth-token:2",
  "curl http://auth-token:8080/health",
  "helm install a ./a --set cache.bypass=all",
  "docker compose -f mongo.yaml -p shop up",
  "kubectl create quota limits --hard=pods=20,secrets=10",
  `kubectl run a --overrides='{"spec":{"automountServiceAccountToken":false}}'`,
])("leaves %s unchanged", (line) => {
  expect(hideSecretsInCommandLine(line)).toBe(line);
});

it("hides only the value", () => {
  expect(hideSecretsInCommandLine("mysql -psecret shop")).toBe("mysql -p•••• shop");
  expect(hideSecretsInCommandLine("helm install a b --set a.password=1,b=2 && sh -c 'A_TOKEN=x env'")).toBe(
    "helm install a b --set a.password=••••,b=2 && sh -c 'A_TOKEN=•••• env'",
  );
});

it.each([
  ["kind: Secret\ndata:\n  a: MQ==\nstringData: {b: 'no', c: 7}\n---\ndata:\n  d: e", ["MQ==", "no", "7"]],
  ['{"kind":"Secret","stringData":{"a":"x, y"},"type":"Opaque"}', ["x, y"]],
  ["env:\n  - name: DB_PASSWORD\n    value: red tulip # old\n  - name: A\n    value: b", ["red tulip"]],
  ["auth:\n  password: red tulip\n  token: |\n    rose\n  existingSecret: db", ["red tulip", "rose"]],
  ["secrets:\n  create: true\n  name: db\n  stripe: tulip\nport: 80", ["tulip"]],
  ["A=1\nDB_PASSWORD=48392017\n", ["48392017"]],
  ['kind: Secret\nstringData:\n  a: {{ .Values.a }}\n---\npassword: ""\ntoken: {{ .Values.b }}', []],
  ["secret:\n  secretName: db\nimagePullSecrets: []\nautomountServiceAccountToken: false", []],
])("finds the values in the file %j", (text, values) => {
  expect(secretsInText(text)).toEqual(values);
});

it("finds numbers, and a flag's value in the next word", () => {
  const spec = { password: 1234, args: ["--token", "red tulip"], env: [{ name: "PIN", value: "0" }] };
  expect(secretsInObject({ spec })).toEqual(["1234", "red tulip", "0"]);
});

it("finds nothing in an image's tag or a URL's port", () => {
  const env = [{ name: "URL", value: "http://auth-token:8080" }];
  expect(secretsInObject({ image: "external-secrets:v0.9.0", env })).toEqual([]);
});

it.each([
  [{ stringData: { a: "tulip" } }],
  [[{ op: "add", path: "/data/a", value: "dHVsaXA=" }]],
  ["stringData:\n  a: tulip"],
])("finds the value in the patch %j only if it is sent to a Secret", (body) => {
  expect(secretsInRequest({ path: "/api/v1/namespaces/a/secrets/db", body })).toEqual(["tulip"]);
  expect(secretsInRequest({ path: "/api/v1/namespaces/a/configmaps/db", body })).toEqual([]);
});

it.each(["a", "a=", "token=", "'", '"', " ", "\n", "-", "curl ", "<<", "name ", "a:", "\\"])(
  "reads a long run of %j without stalling",
  (piece) => {
    const line = `kubectl create secret ${piece.repeat(30_000)}; curl -u a:tulip`;
    expect(secretsInCommandLine(line).length).toBeLessThan(3);
  },
);

it.each([
  ["password: a", " "],
  ["", "token=$("],
  ["", "token=${"],
  ["curl ", `'a;' "`],
])("reads %j and a long run of %j without stalling", (start, piece) => {
  expect(secretsInText(`${start}${piece.repeat(100_000)}b\ncurl -u a:tulip`)).toContain("tulip");
});
