# What the scripts in this folder share: their folder for work, their user, and Debian's packages.
export LC_ALL=C.UTF-8 PGUSER=${PGUSER:-massif}
work=${WORK:-$(mktemp -d)}
mkdir -p "$work"
work=$(cd "$work" && pwd)

# An upgrade of PostgreSQL's client would also replace the libraries of the server that is running.
install_packages() { # PACKAGE...
  dpkg -s "$@" >/dev/null 2>&1 ||
    apt-get -qq -o DPkg::Lock::Timeout=300 install -y --no-install-recommends --no-upgrade "$@"
}
