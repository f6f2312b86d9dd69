/** Decides from its name whether a value is secret. The freer the choice of a name is, the wider is the rule. */

const VARIABLE = new RegExp(
  "passw|kennwort|passphrase|passcode|secret|token|credential|authorization|cookie|connection_?string|webhook" +
    "|(?:pass|pwd|keys?|salt|pepper|auth|dsn|creds|jwt)(?![a-z])|(?<![a-z])(?:pw|pat|psk|pin)(?![a-z])",
  "i",
);
/** Checksums are included, as they would allow guessing the value. */
const FIELD =
  /(?:password|passwd|passphrase|token|(?:api|access|private)[_-]?key|client[_-]?secret)$|^checksum\//i;
const SETTING = new RegExp(
  "(?:(?:passwor[dt]|kennwort)[0-9]*|token|secret|credential|pwd|(?<!by|com)pass|(?:^|[_-])pw" +
    "|client-key-data|erlang[_-]?cookie|oauth2-bearer" +
    "|(?:api|access|private|secret|account|encryption|license|certificate|master)[_-]?key)s?$",
  "i",
);
/** Names of a secret's location or use, and of a reference to a Secret. */
const ABOUT_A_SECRET = new RegExp(
  "(?:file|path|dir|name|namespace|method|mode|type|ttl|timeout|seconds|length|expiry|label|nopasswd|host|port" +
    "|(?:pull|tls|cert)[_-]?secrets?|(?:proxy|fastcgi|uwsgi|grpc)_?pass)$|^existing",
  "i",
);
const SWITCH = /allow|random|enable|disable|skip|require|create|automount|(?:^|[._-])use(?!r)/i;
const BOOLEAN = /^(?:true|false|yes|no|on|off|[01])$/i;

export const isAboutSecret = (name: string): boolean => ABOUT_A_SECRET.test(name);

export const isBoolean = (value: string): boolean => BOOLEAN.test(value);

/** True for an option that only mentions a secret, such as `ALLOW_EMPTY_PASSWORD=yes` or a quota's `secrets=9`. */
export const isSwitch = (name: string, value: string): boolean =>
  (isBoolean(value) && SWITCH.test(name)) || (name === "secrets" && /^\d{1,4}$/.test(value));

/** For environment variables, headers and the keys of a ConfigMap. */
export const isSecretVariable = (name: string): boolean => VARIABLE.test(name) && !isAboutSecret(name);

/** For the fields of API objects, in which `key` and `secret` are references. */
export const isSecretField = (name: string): boolean => FIELD.test(name);

/** For flags, lines of configuration files and Helm values, such as `auth.password` or `secrets.db`. */
export function isSecretSetting(path: string): boolean {
  const keys = path.split(/[.[\]]/).filter((key) => key !== "");
  const isSecretKey = (key: string): boolean =>
    !isAboutSecret(key) &&
    (FIELD.test(key) || SETTING.test(key) || (key === key.toUpperCase() && VARIABLE.test(key)));
  return (
    !isAboutSecret(keys.at(-1) ?? "") && (keys.some(isSecretKey) || SETTING.test(keys.slice(-2).join("_")))
  );
}
