# Turns a pod into the arguments of env(1), one a line: its variables, then its command.
# It expands $(NAME) as the kubelet does, and then makes the only changes that a process outside a container needs:
#   a mount point is that path below $dir
#   0.0.0.0 is $address
#   a container's port is the one that $ports has for it
#   a percentage of --memory is that share of the container's limit
#   the JVM also gets $java

def expand($variables):
  gsub("\\$\\((?<name>\\w+)\\)"; $variables[.name] // error("no variable \(.name)"));

def secret($reference):
  first($objects[0].items[] | select(.kind == "Secret" and .metadata.name == $reference.name) | .data[$reference.key])
  // error("no key \($reference.key) in a Secret \($reference.name)")
  | @base64d;

# A label that the pod lacks is empty.
def field($path):
  if $path | startswith("metadata.labels[") then .metadata.labels[$path[17:-2]] // ""
  else getpath($path | split(".")) end;

def variables($pod):
  reduce .env[] as $entry ({};
    . as $earlier
    | .[$entry.name] = ($entry
      | if .value then .value | expand($earlier)
        elif .valueFrom.fieldRef then .valueFrom.fieldRef.fieldPath as $path | $pod | field($path)
        else secret(.valueFrom.secretKeyRef) end));

def localise($container):
  ($container.volumeMounts | map(.mountPath) | join("|")) as $mounts
  | sub("=(?<path>(\($mounts))(/.*)?)$"; "=\($dir)\(.path)")
  | sub("=0\\.0\\.0\\.0:"; "=\($address):")
  | gsub(":(?<port>[0-9]+)\\b"; ":\($ports[.port] // error("no container has the port \(.port)"))")
  | sub("^--memory=(?<share>[0-9]+)%$";
      "--memory=\(($container.resources.limits.memory | rtrimstr("Gi") | tonumber) * 1024 * (.share | tonumber) / 100 | floor)MiB");

. as $pod
| .spec.containers[0] as $container
| ($container | variables($pod)) as $variables
| ($variables | del(.MASSIF_JAVA_OPTS) | to_entries[] | "\(.key)=\(.value)" | localise($container)),
  "MASSIF_JAVA_OPTS=\($variables.MASSIF_JAVA_OPTS // "") \($java)",
  ($container.command[] | expand($variables) | localise($container))
