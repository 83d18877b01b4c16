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

# Unpacks one folder of a source package into the folder for work.
unpack_tests() { # SOURCE_PACKAGE FOLDER
  local apt=(-qq -o "Dir::Etc::SourceList=$work/source.sources" -o Dir::Etc::SourceParts=-
    -o "Dir::State::Lists=$work/lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
  mkdir -p "$work/lists/partial"
  sed 's/^Types: deb$/Types: deb-src/' /etc/apt/sources.list.d/debian.sources >"$work/source.sources"
  apt-get "${apt[@]}" update
  (cd "$work" && apt-get "${apt[@]}" source --download-only --tar-only "$1")
  tar -xf "$work/$1"_*.orig.tar.* -C "$work" --strip-components=1 --wildcards --no-wildcards-match-slash "*/$2"
}
