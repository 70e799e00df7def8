# The selection of tests and modules for ./talma, which reads this file. Plain POSIX sh.
# shellcheck shell=sh disable=SC2154 # ./talma sets root, jdk, lock, out and huge_pages
#
# These functions turn the arguments into one call of Maven. The profiles "tier-…" in pom.xml select
# the tests of each tier; docs/contributors/testing.md explains them.

logs=$root/target/test-logs
library=tests/library
subjects='tests/actors tests/cluster tests/docs tests/durable tests/upgrade tests/workflows' # the top packages of $library
tools=$root/tests/support/src/main/java/dev/talma/support

all_modules() {
  sed -n 's|.*<module>\(.*\)</module>.*|\1|p' "$root/pom.xml"
}

# Prints subject $1 without a final slash; nothing if there is no such subject.
subject_of() {
  case " $subjects " in *" ${1%/} "*) echo "${1%/}" ;; esac
}

# Prints the folders of subject $1, below dev/talma. The folders after the first have classes that cannot
# move: they need access to a package of the product, or the manual has fixed their names.
packages_of() {
  [ -n "$(subject_of "$1")" ] || return 0
  case $1 in
    tests/actors) echo actors internal ;;
    tests/docs) echo docs ../../com/example ;;
    *) echo "${1#tests/}" ;;
  esac
}

# Prints the full name of the module or subject $1, such as "workflow" or "durable"; nothing if there is none.
name_of() {
  for parent in '' modules/ tests/ examples/; do
    if all_modules | grep -Fx -- "$parent${1%/}" || subject_of "$parent$1" | grep .; then return; fi
  done
}

# Prints the modules that have test class $1, such as "RouterTest" or "durable.OrderTest".
modules_with() (
  cd "$root" || exit
  file=$(echo "$1" | tr . /)
  for module in $(all_modules); do
    if find "$module/src/test" -path "*/$file.java" -o -path "*/$file.kt" 2>/dev/null | grep -q .; then echo "$module"; fi
  done
)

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

# Prints the test classes in folder $1. Further arguments are options of find.
tests_in() {
  [ ! -d "$1" ] || find "$@" -name '*Test.java'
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
      modules/*) for used in $(users_of "$name"); do tests_in "$used" -maxdepth 1; done ;;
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

# Runs the classes in $classes, or the tests of the modules and subjects in $names, or all tests, with these
# arguments for Maven. Then sums up the reports and the log, and fails if anything has failed.
run_tests() {
  agent=
  case " $* " in
    *' -Dtalma.instruments '*)
      build tests/instruments
      agent="\"-javaagent:$out/talma-instruments.jar=$logs/instruments.txt\""
      set -- -Dsurefire.useModulePath=false "$@" # the agent's libraries use packages that only modules may read
      ;;
  esac
  begin_tests
  show=progress after_failure=--fail-never
  for argument in "$@"; do
    case $argument in
      -Dtest=* | -Dtalma.log=* | -X) show=log ;;
      # The summary cannot read such a log, so Maven's exit code has to report a failure.
      -l* | --log-file*) after_failure=--fail-at-end ;;
    esac
  done
  if [ -n "$classes" ]; then
    for module in $homes; do mkdir -p "$root/$module/target/surefire-reports/selected"; done # see pom.xml
    # shellcheck disable=SC2086 # the names have no spaces
    set -- -Dtalma.selected -Dtest="$classes" -pl "$(printf '%s\n' $homes | sort -u | paste -s -d , -)" -am "$@"
  elif [ -n "$names" ]; then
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
  need_node_to_build target "$@"
  {
    maven -Dtalma.jvm.local="\"-Djava.io.tmpdir=$scratch\" $huge_pages $agent" ${TALMA_COMPILED:+-Dtalma.compiled} \
      "$after_failure" test "$@" 2>&1 ||
      printf '\nMaven has ended with the exit code %s\n' $?
  } | tee "$logs/tests.log" | if [ $show = log ]; then cat; else run_tool "$tools/RunProgress.java"; fi
  run_tool "$tools/RunSummary.java" "$root" "$repeat" "$tier"
  require_methods
  [ -z "$agent" ] || require_instruments
}

# A run with the agent proves nothing if the systems have not used the instruments. Each JVM has added a
# line with its counts to the file.
require_instruments() {
  touch "$logs/instruments.txt"
  awk '{ systems += $1; meters += $2; spans += $3; contexts += $4 }
    END {
      failed = !(systems && meters && spans && contexts)
      printf "%s%d systems had instruments: %d meters, %d spans, %d of them with their actor in the MDC\n",
        failed ? "FAIL  no count may be 0, but " : "", systems, meters, spans, contexts
      exit failed
    }' "$logs/instruments.txt"
}

# Surefire accepts a method that does not exist. So each method must be in the report of its class.
require_methods() (
  set -f # a method may have a *
  IFS=, # a method in Kotlin may have spaces
  for pattern in $classes; do
    case $pattern in
      *'#'*)
        class=${pattern%%#*}
        for method in $(echo "${pattern#*#}" | tr + ,); do
          regex=$(echo "$method" | sed 's/[[(].*//; s/[*<>&"'\'']/[^"]*/g; s/?/./g') # without parameters, and what XML escapes
          find "$root"/ -maxdepth 5 -path "*/surefire-reports/TEST*[.-]$(echo "$class" | tr / .)[.\$]*xml" \
            -exec grep -l "<testcase name=\"${regex}[\"([]" {} + | grep -q . || refuse "no test has the name $class#$method."
        done
        ;;
    esac
  done
)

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
# to the subjects that the list does not mean. For example, "tests/actors" leaves out the five others.
translate_projects() {
  projects='' named=''
  for project in $(echo "$1" | sed -E 's/(^|[,!])\.\//\1/g; s/,/ /g'); do
    case $project in "$library" | "$library/") named="$named $subjects " ;; esac
    subject=$(subject_of "${project#[!t]}")
    if [ -n "$subject" ]; then
      case $project in
        tests/*) named="$named $subject " project=$library ;;
        *) left_out="$left_out $subject" && continue ;; # after Maven's ! or -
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

# Adds $1 to the classes of this run, and its modules to homes. A method may follow after a #.
select_class() {
  class=${1%%#*}
  class=${class%.java} && class=${class%.kt}
  found=$(modules_with "${class#*src/test/*/}")
  case $class in *Test) ;; *) found='' ;; esac # a fixture has no tests of its own
  [ -n "$found" ] || refuse "there is no test class $class. Give its name as in: ./talma test RouterTest"
  homes="$homes $found"
  pattern=$(echo "${class#*src/test/*/}" | tr . /)
  case $1 in *#*) pattern=$pattern#${1#*#} ;; esac
  classes=${classes:+$classes,}$pattern
}

# Runs the quick tier, unless an argument selects other tests. Only the modules of short tests run side
# by side: the clusters of the long tests miss their leases if they get no core.
select_tests() {
  tier=quick names='' classes='' homes='' previous='' has_projects=false has_tier=false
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
      :[[:upper:]]* | :*[./][[:upper:]]*) select_class "$argument" ;;
      *)
        name=$(name_of "$argument")
        [ -n "$name" ] || refuse "there is no module $argument. The modules are: $(all_modules | paste -s -d ' ' -)." \
          "The subjects of $library are: $subjects."
        names="$names $name"
        ;;
    esac
    case $argument in --all | --long | --short | -D?* | -P?* | -o | -q | -am | -e | -U | -X | --offline | --errors | --debug | --quiet) previous='' ;; -*) previous=$argument ;; *) previous='' ;; esac
  done
  if [ -n "$classes" ]; then
    if [ -n "$names" ] || $has_projects || $has_tier; then refuse "select either test classes, or modules, subjects or a tier."; fi
    tier=chosen
  fi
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
  tier=chosen names='' classes='' repeat="./talma soak$(quoted "$@")"
  say "to repeat this run: $repeat"
  with_projects run_tests -P '!guards' -Dtalma.forks=1 -Dtalma.fork.timeout=0 -Dtalma.test.timeout=600 \
    -Dtalma.seeds=10000 -Dtalma.rounds=6 -Dtalma.kills=20 -Dtalma.chaos=full \
    -Dtalma.stress.args='-m quick -f 1 -iters 5 -time 500 -sc false -strideSize 32 -strideCount 16 -pth false' \
    "$@"
}
