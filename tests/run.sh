# The commands "test" and "soak" of ./talma, which reads this file. Plain POSIX sh.
# shellcheck shell=sh disable=SC2154 # ./talma sets root, jdk, lock and huge_pages
#
# One Maven process lets the tests of a module wait for the tests of its dependencies. So Maven first
# compiles everything, and then several Maven processes, the shards, run the tests side by side.
# Shard N runs those classes of a module that the file target/shard-N of the module lists: see the
# profiles "shard" and "outside-shard" in pom.xml.

logs=$root/target/test-logs

# Prints the shard of the module in folder $1. The shards take about the same time.
shard_of() {
  $side_by_side || set -- all
  case $1 in
    all | tests/durable | tests/workflow | tests/upgrade | modules/cluster) echo 1 ;;
    modules/core | modules/store | modules/testkit | tests/*) echo 2 ;;
    *) echo 3 ;;
  esac
}

all_modules() {
  sed -n 's|.*<module>\(.*\)</module>|\1|p' "$root/pom.xml"
}

# Prints the folder of module $1, such as "workflow" or "tests/durable"; nothing if there is none.
folder_of() {
  for parent in '' modules/ tests/ examples/; do
    if all_modules | grep -Fx -- "$parent${1%/}"; then return; fi
  done
}

# Lets the module in folder $1 run the test classes in the packages $2.
include() {
  mkdir -p "$root/$1/target"
  echo "$2/*Test" >>"$root/$1/target/shard-$(shard_of "$1")"
}

# Includes each package under tests/ that uses the published module in folder $1.
include_users_of() {
  case ${1#modules/} in
    core) package=dev.talma ;;
    *) package=dev.talma.$(echo "${1#modules/}" | sed 's/-boot-starter//; s/-/./') ;;
  esac
  for user in $(all_modules | grep '^tests/'); do
    for used in $(cd "$root/$user/src/test/java" && grep -rlE "^(package|import|import static) ${package}[.;]" -- * | sed 's|/[^/]*$||' | sort -u); do
      include "$user" "$used"
    done
  done
}

# Writes the files of the shards for the modules in the folders $1, or for all modules.
plan_shards() {
  rm -f "$root"/*/target/shard-* "$root"/*/*/target/shard-*
  for folder in ${1:-$(all_modules)}; do include "$folder" '**'; done
  for folder in $1; do
    case $folder in modules/*) include_users_of "$folder" ;; esac
  done
}

# Prints the modules of the given shards, for Maven's -pl.
modules_in() {
  for folder in $(all_modules); do
    for each in "$@"; do
      if [ -f "$root/$folder/target/shard-$each" ]; then echo "$folder"; fi
    done
  done | paste -s -d , -
}

# Runs Maven with the other arguments, and keeps its output as log $1, from which the summary takes
# the failures of the build.
logged() {
  log=$logs/$1.log
  shift
  {
    maven -Dtalma.jvm.local="\"-Djava.io.tmpdir=$scratch\" $huge_pages" "$@" 2>&1 ||
      printf '\nMaven has ended with the exit code %s\n' $?
  } | tee "$log"
}

# Runs shard $1 and all shards below it. They form a pipeline, because Ctrl-C does not reach the
# background jobs of a script.
run_shards() {
  shard=$1
  shift
  [ "$shard" -gt 0 ] || return 0
  selected=$(modules_in "$shard")
  run_shards $((shard - 1)) "$@" |
    if [ -n "$selected" ]; then
      # More than four JVMs on two cores only repeat the warm-up, and make timeouts fail.
      if $side_by_side; then set -- -Dtalma.forks=$((shard == 1 ? 2 : 1)) "$@"; fi
      logged "shard-$shard" --fail-never -pl "$selected" -am -Dtalma.shard="$shard" test "$@" >&3
    fi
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

# Compiles the modules that the planned shards need. Fails if a module does not compile.
compile_tests() {
  [ -z "${TALMA_COMPILED:-}" ] || return 0
  logged compile --fail-at-end -pl "$(modules_in 1 2 3)" -am test-compile "$@" -T 2
  ! grep -q '^Maven has ended' "$logs/compile.log"
}

# Runs the tests of the modules in $folders, or of all, with these arguments for Maven. Then sums up the
# reports and the logs, and fails if anything has failed.
run_tests() {
  begin_tests
  plan_shards "$folders"
  if $own_build; then
    if $side_by_side; then set -- "$@" -T 2; fi # Maven takes the first -T
    logged tests "$after_failure" test "$@"
  elif compile_tests "$@"; then
    run_shards 3 "$@" 3>&1
  else # tests the modules that do compile
    logged compile --fail-at-end -Dmaven.test.failure.ignore -pl "$(modules_in 1 2 3)" -am test "$@"
  fi
  "$jdk/bin/java" -XX:TieredStopAtLevel=1 "$root/tests/support/src/main/java/dev/talma/support/RunSummary.java" "$root" "$repeat"
}

# Sets own_build if an argument may change what Maven builds, as -pl does.
check_arguments() {
  own_build=false after_failure=--fail-never
  for argument in "$@"; do
    case $argument in -D?* | -o | -q) ;; *) own_build=true ;; esac
    # The summary cannot read such a log, so Maven's exit code has to report a failure.
    case $argument in -l* | --log-file*) after_failure=--fail-at-end ;; esac
  done
  if $own_build && [ -n "$folders" ]; then
    refuse "with a module, only --all, --long, -D, -o and -q are possible. For other arguments, select the module with -pl."
  fi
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

# Leaves the long tests out, unless an argument asks for them or selects tests itself. Only the short
# tests run side by side: the clusters of the long tests miss their leases if they get no core.
select_tests() {
  side_by_side=true folders='' is_value=false
  for argument in "$@"; do
    shift
    case $argument in
      -DexcludedGroups=long) ;;
      --all | --long | *test=* | *groups=* | *excludedGroups=* | *talma.chaos=full | *talma.stress=true | *talma.stress.args=*)
        side_by_side=false
        ;;
    esac
    case $is_value:$argument in
      *:--all) ;;
      *:--long) set -- "$@" -Dgroups=long ;;
      # an option, its value, a goal or a phase of Maven
      *:-* | true:* | *:*:* | *:clean | *compile | *:test | *:*package | *:verify | *:install) set -- "$@" "$argument" ;;
      *)
        folder=$(folder_of "$argument")
        [ -n "$folder" ] || refuse "there is no module $argument. The modules are: $(all_modules | paste -s -d ' ' -)"
        folders="$folders $folder"
        ;;
    esac
    case $argument in --all | --long | -D?* | -o | -q) is_value=false ;; -*) is_value=true ;; *) is_value=false ;; esac
  done
  repeat="./talma test$(quoted "$@")"
  check_arguments "$@"
  if $side_by_side; then set -- "$@" -DexcludedGroups=long; fi
  run_tests -Dtalma.quick "$@"
}

# Runs each test, for longer, and one test class at a time. Later arguments replace earlier ones.
soak() {
  case " $* " in
    *' -Dtalma.seed='*) ;;
    *) set -- -Dtalma.seed="$(date +%s)" "$@" ;;
  esac
  side_by_side=false folders='' repeat="./talma soak$(quoted "$@")"
  say "to repeat this run: $repeat"
  check_arguments "$@"
  run_tests -P '!guards' -Dtalma.forks=1 -Dtalma.fork.timeout=0 -Dtalma.test.timeout=600 \
    -Dtalma.seeds=10000 -Dtalma.rounds=6 -Dtalma.kills=20 -Dtalma.chaos=full \
    -Dtalma.stress.args='-m quick -f 1 -iters 5 -time 500 -sc false -strideSize 32 -strideCount 16 -pth false' \
    "$@"
}
