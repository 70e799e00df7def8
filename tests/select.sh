# The commands "test" and "soak" of ./talma, which reads this file. Plain POSIX sh.
# shellcheck shell=sh disable=SC2154 # ./talma sets root, jdk, lock and huge_pages
#
# These functions turn the arguments into one call of Maven. The profiles "tier-…" in pom.xml select
# the tests of each tier; docs/contributors/testing.md explains them.

logs=$root/target/test-logs
library=tests/library
tools=$root/tests/support/src/main/java/dev/talma/support

all_modules() {
  sed -n 's|.*<module>\(.*\)</module>|\1|p' "$root/pom.xml"
}

# Prints the packages of tests/library that belong to subject $1, below dev/talma.
packages_of() {
  case ${1%/} in
    tests/chaos) echo verification/chaos verification/faults ;;
    tests/core) echo contract internal/support remote soak stress verification/blocking verification/patterns ;;
    tests/durable) echo application data durable durable/bank engines moves overload simulation sql ;;
    tests/integration) echo streams verification verification/badday verification/pages ../../com/example ;;
    tests/upgrade) echo regression upgrade ;;
    tests/workflow) echo laws orders workflows ;;
  esac
}

# Prints the full name of the module or subject $1, such as "workflow" or "durable"; nothing if there is none.
name_of() {
  for parent in '' modules/ tests/ examples/; do
    if all_modules | grep -Fx -- "$parent${1%/}"; then return; fi
    if [ -n "$(packages_of "$parent$1")" ]; then echo "$parent${1%/}" && return; fi
  done
}

# Prints the folders of the packages under tests/ that use the published module in folder $1.
users_of() {
  case ${1#modules/} in
    core) package=dev.talma ;;
    *) package=dev.talma.$(echo "${1#modules/}" | sed 's/-boot-starter//; s/-/./') ;;
  esac
  for user in $(all_modules | grep '^tests/'); do
    grep -rlE "^(package|import|import static) ${package}[.;]" "$user/src/test/java" | sed 's|/[^/]*$||' | sort -u
  done
}

tests_in() {
  [ ! -d "$1" ] || find "$1" -maxdepth 1 -name '*Test.java'
}

# Prints the source files of the test classes of the modules and subjects in $@.
test_sources() (
  cd "$root" || exit
  for name in "$@"; do
    for package in $(packages_of "$name"); do
      tests_in "$library/src/test/java/dev/talma/$package"
    done
    if [ -d "$name/src/test" ]; then find "$name/src/test" -name '*Test.*'; fi
    case $name in
      modules/*) if $with_users; then for used in $(users_of "$name"); do tests_in "$used"; done; fi ;;
    esac
  done
)

# Removes the results of the last run, and makes a folder for the temporary files of this one. That
# folder is in memory if there is room: the tests kill processes, so they need no flush to a disk.
begin_tests() {
  [ ! -d "$root/target/test.lock" ] || say "waiting for another run of the tests in this folder…"
  lock test
  rm -rf "$logs" "$root"/*/target/surefire-reports "$root"/*/*/target/surefire-reports
  mkdir -p "$logs"
  parent=/tmp
  if df -Pk /dev/shm 2>/dev/null | awk '$4 + 0 > 6000000 { fits = 1 } END { exit !fits }' &&
    ! grep -qs ' /dev/shm .*noexec' /proc/mounts; then
    parent=/dev/shm
  fi
  scratch=$(mktemp -d "${TMPDIR:-$parent}/talma.XXXXXX")
  chmod 711 "$scratch" # for root, PostgreSQL runs as another user
  trap 'rm -rf "$scratch" "$lock"' EXIT
}

run_tool() {
  "$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$@"
}

# Runs the tests of the modules and subjects in $names, or of all, with these arguments for Maven. Then
# sums up the reports and the log, and fails if anything has failed.
run_tests() {
  begin_tests
  if [ -n "$names" ]; then
    # shellcheck disable=SC2086 # the names have no spaces
    sources=$(test_sources $names)
    [ -n "$sources" ] || refuse "there are no tests in$names."
    echo "$sources" | sed -E 's|.*/src/test/[a-z]+/||; s|dev/talma/\.\./\.\./||; s|\.[a-z]+$|.java|' >"$logs/selected.txt"
    set -- -Dsurefire.includesFile="$logs/selected.txt" "$@"
    if $with_users; then
      set -- -pl "$(echo "$sources" | sed 's|/src/test/.*||' | sort -u | paste -s -d , -)" -am "$@"
    fi
  fi
  show=progress after_failure=--fail-at-end
  for argument in "$@"; do
    case $argument in
      -Dtest=* | -Dtalma.log=* | -X) show=log ;;
      # The summary cannot read such a log, so Maven's exit code has to report a failure.
      -l* | --log-file*) after_failure='' ;;
    esac
  done
  {
    maven -Dtalma.jvm.local="\"-Djava.io.tmpdir=$scratch\" $huge_pages" ${TALMA_COMPILED:+-Dtalma.compiled} \
      --fail-at-end ${after_failure:+-Dmaven.test.failure.ignore} test "$@" 2>&1 ||
      printf '\nMaven has ended with the exit code %s\n' $?
  } | tee "$logs/tests.log" | if [ $show = log ]; then cat; else run_tool "$tools/RunProgress.java"; fi
  run_tool "$tools/RunSummary.java" "$root" "$repeat" "$tier"
}

# Prints the arguments so that a shell can read them again.
quoted() {
  for argument in "$@"; do
    case $argument in
      *[!A-Za-z0-9_=.,/:+-]*) printf " '%s'" "$(printf %s "$argument" | sed "s/'/'\\\\''/g")" ;;
      *) printf ' %s' "$argument" ;;
    esac
  done
}

# Sets projects to Maven's list of projects $1, with tests/library in place of each subject. If the list
# has a subject, then only the tests of the list run.
translate_projects() {
  projects='' listed='' has_subject=false
  for project in $(echo "$1" | tr , ' '); do
    listed="$listed $project"
    if [ -n "$(packages_of "$project")" ]; then project=$library has_subject=true; fi
    projects=${projects:+$projects,}$project
  done
  if $has_subject; then names=$listed with_users=false; fi
}

# Runs the quick tier, unless an argument selects other tests. Only the modules of short tests run side
# by side: the clusters of the long tests miss their leases if they get no core.
select_tests() {
  tier=quick names='' with_users=true previous='' has_projects=false has_module=false
  for argument in "$@"; do
    shift
    case $argument in
      --short | -DexcludedGroups=long) [ $tier = chosen ] || tier=short ;;
      -Dtalma.tier=quick) ;;
      -Dtalma.tier=gate) tier=gate ;;
      --all | --long | *test=* | *groups=* | *excludedGroups=* | *talma.tier=* | *talma.chaos=full | *talma.stress=true | *talma.stress.args=*)
        tier=chosen
        ;;
    esac
    case $previous:$argument in
      *:--all | *:--short) ;;
      *:--long) set -- "$@" -Dgroups=long ;;
      -pl:* | --projects:*)
        translate_projects "$argument"
        set -- "$@" "$projects"
        has_projects=true
        ;;
      # an option, its value, a goal or a phase of Maven
      *:-* | -?*:* | *:*:* | *:clean | *compile | *:test | *:*package | *:verify | *:install) set -- "$@" "$argument" ;;
      *)
        name=$(name_of "$argument")
        [ -n "$name" ] || refuse "there is no module $argument. The modules are: $(all_modules | paste -s -d ' ' -)." \
          "The subjects of $library are: tests/core tests/chaos tests/durable tests/workflow tests/upgrade tests/integration."
        names="$names $name" has_module=true
        ;;
    esac
    case $argument in --all | --long | --short | -D?* | -P?* | -o | -q | -am) previous='' ;; -*) previous=$argument ;; *) previous='' ;; esac
  done
  if $has_module && $has_projects; then refuse "select the modules either by their names or with -pl."; fi
  if [ $tier = quick ] && { $has_module || $has_projects; }; then tier=short; fi
  repeat="./talma test$(quoted "$@")"
  # Maven takes the first -T.
  case $tier in
    quick) set -- -Dtalma.tier=quick "$@" -T 2 ;;
    gate) set -- "$@" -T 2 ;;
    short) set -- -DexcludedGroups=long "$@" -T 2 ;;
  esac
  run_tests -Dtalma.quick "$@"
}

# Runs each test, for longer, and one test class at a time. Later arguments replace earlier ones.
soak() {
  case " $* " in
    *' -Dtalma.seed='*) ;;
    *) set -- -Dtalma.seed="$(date +%s)" "$@" ;;
  esac
  tier=chosen names='' repeat="./talma soak$(quoted "$@")"
  say "to repeat this run: $repeat"
  run_tests -P '!guards' -Dtalma.forks=1 -Dtalma.fork.timeout=0 -Dtalma.test.timeout=600 \
    -Dtalma.seeds=10000 -Dtalma.rounds=6 -Dtalma.kills=20 -Dtalma.chaos=full \
    -Dtalma.stress.args='-m quick -f 1 -iters 5 -time 500 -sc false -strideSize 32 -strideCount 16 -pth false' \
    "$@"
}
