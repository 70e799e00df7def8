# The selection of tests and modules for ./talma, which reads this file. Plain POSIX sh.
# shellcheck shell=sh disable=SC2154 # ./talma sets root, jdk, lock and huge_pages
#
# These functions turn the arguments into one call of Maven. The profiles "tier-…" in pom.xml select
# the tests of each tier; docs/contributors/testing.md explains them.

logs=$root/target/test-logs
library=tests/library
subjects='tests/core tests/chaos tests/durable tests/workflow tests/upgrade tests/integration'
tools=$root/tests/support/src/main/java/dev/talma/support

all_modules() {
  sed -n 's|.*<module>\(.*\)</module>|\1|p' "$root/pom.xml"
}

# Prints the packages of tests/library that belong to subject $1, below dev/talma.
packages_of() {
  case ${1%/} in
    tests/chaos) echo verification/chaos verification/faults ;;
    tests/core) echo contract internal internal/support remote soak stress verification/blocking verification/patterns ;;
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
      modules/*) for used in $(users_of "$name"); do tests_in "$used"; done ;;
    esac
  done
)

# Turns the paths of source files into patterns for Surefire.
as_patterns() {
  sed -E 's|.*/src/test/[a-z]+/||; s|dev/talma/\.\./\.\./||; s|\.[a-z]+$|.java|'
}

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
    echo "$sources" | as_patterns >"$logs/selected.txt"
    set -- -Dsurefire.includesFile="$logs/selected.txt" \
      -pl "$(echo "$sources" | sed 's|/src/test/.*||' | sort -u | paste -s -d , -)" -am "$@"
  elif [ -n "$left_out" ]; then
    # shellcheck disable=SC2086
    { test_sources $left_out | as_patterns && echo '**/*$*'; } >"$logs/left-out.txt" # and nested classes
    set -- -Dsurefire.excludesFile="$logs/left-out.txt" "$@"
  fi
  show=progress after_failure=--fail-never
  for argument in "$@"; do
    case $argument in
      -Dtest=* | -Dtalma.log=* | -X) show=log ;;
      # The summary cannot read such a log, so Maven's exit code has to report a failure.
      -l* | --log-file*) after_failure=--fail-at-end ;;
    esac
  done
  {
    maven -Dtalma.jvm.local="\"-Djava.io.tmpdir=$scratch\" $huge_pages" ${TALMA_COMPILED:+-Dtalma.compiled} \
      "$after_failure" test "$@" 2>&1 ||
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

# Sets projects to Maven's list of projects $1, with tests/library in place of each subject. Sets left_out
# to the subjects that the list does not mean. For example, "tests/core" leaves out the five others.
translate_projects() {
  projects='' named=''
  for project in $(echo "$1" | sed -E 's/(dev.talma)?:talma-tests-(core|chaos|durable|workflow|upgrade|integration)/tests\/\2/g; s/(^|[,!])\.\//\1/g; s/,/ /g'); do
    case $project in "$library" | "$library/") named="$named $subjects " ;; esac
    if [ -n "$(packages_of "${project#[!t]}")" ]; then
      case $project in
        tests/*) named="$named ${project%/} " project=$library ;;
        *) left_out="$left_out ${project#?}" && continue ;; # after Maven's ! or -
      esac
    fi
    projects=${projects:+$projects,}$project
  done
  for subject in ${named:+$subjects}; do
    case $named in *" $subject "*) ;; *) left_out="$left_out $subject" ;; esac
  done
}

# Calls function $1 with the other arguments, in whose list of projects the subjects are translated.
with_projects() {
  function=$1 left_out='' list='' option=''
  shift
  for argument in "$@"; do
    shift
    case $option:$argument in
      :-pl | :--projects) option=-pl ;;
      :-rf | :--resume-from) option=-rf ;;
      -pl:* | :-pl=* | :--projects=*) list=$list,${argument#-*=} option='' ;; # Maven joins several lists
      -rf:*)
        translate_projects "$argument"
        set -- "$@" -rf "$projects"
        left_out='' option=''
        ;;
      *) set -- "$@" "$argument" ;;
    esac
  done
  [ -z "$option" ] || refuse "$option needs the name of a module."
  if [ -n "$list" ]; then
    translate_projects "$list"
    set -- -pl "${projects:-$(all_modules | paste -s -d , -),.}" "$@"
  fi
  "$function" "$@"
}

# Runs the quick tier, unless an argument selects other tests. Only the modules of short tests run side
# by side: the clusters of the long tests miss their leases if they get no core.
select_tests() {
  tier=quick names='' previous='' has_projects=false has_tier=false
  for argument in "$@"; do
    shift
    case $argument in
      # These options concern modules or set-ups that the quick tier lacks.
      --short | -DexcludedGroups=long | -pl | -rf | --resume-from* | -P* | --activate-profiles* | *talma.setups=*) [ $tier != quick ] || tier=short ;;
      -Dtalma.tier=quick) ;;
      -Dtalma.tier=gate) tier=gate ;;
      --all | --long | *test=* | *groups=* | *excludedGroups=* | *talma.tier=* | *talma.chaos=full | *talma.stress=true | *talma.stress.args=*)
        tier=chosen
        ;;
    esac
    case $argument in
      -Dtalma.tier=*)
        grep -qF "<id>tier-${argument#*=}</id>" "$root/pom.xml" || refuse "there is no tier ${argument#*=}. See docs/contributors/testing.md."
        has_tier=true
        ;;
    esac
    case $previous:$argument in
      *:--all) ;;
      *:--short) set -- "$@" -DexcludedGroups=long ;;
      *:--long) set -- "$@" -Dgroups=long ;;
      *:-pl) set -- "$@" -pl && has_projects=true ;;
      # an option, its value, a goal or a phase of Maven
      *:-* | -?*:* | *:*:* | *:clean | *compile | *:test | *:*package | *:verify | *:install) set -- "$@" "$argument" ;;
      *)
        name=$(name_of "$argument")
        [ -n "$name" ] || refuse "there is no module $argument. The modules are: $(all_modules | paste -s -d ' ' -)." \
          "The subjects of $library are: $subjects."
        names="$names $name"
        ;;
    esac
    case $argument in --all | --long | --short | -D?* | -P?* | -o | -q | -am) previous='' ;; -*) previous=$argument ;; *) previous='' ;; esac
  done
  if [ -n "$names" ] && $has_projects; then refuse "select the modules either by their names or with -pl."; fi
  if [ -n "$names$left_out" ] && $has_tier; then refuse "select either a tier, or modules and subjects."; fi
  if [ -n "$names" ] && [ $tier = quick ]; then tier=short; fi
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
  with_projects run_tests -P '!guards' -Dtalma.forks=1 -Dtalma.fork.timeout=0 -Dtalma.test.timeout=600 \
    -Dtalma.seeds=10000 -Dtalma.rounds=6 -Dtalma.kills=20 -Dtalma.chaos=full \
    -Dtalma.stress.args='-m quick -f 1 -iters 5 -time 500 -sc false -strideSize 32 -strideCount 16 -pth false' \
    "$@"
}
