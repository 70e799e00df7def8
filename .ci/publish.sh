# shellcheck shell=sh disable=SC2154
# ./talma publish, and the version that it gives a commit. ./talma reads this file, and sets root and jdk.

publish_usage() {
  cat <<'END'
usage: ./talma publish URL|FOLDER [MAVEN ARGS...]

Deploys Talma's artifacts for the current commit, with sources and javadoc, to a Maven repository or a
folder. Their version is fixed: 0.RELEASE.NUMBER-gCOMMIT. The checkout stays unchanged.

A URL begins with its scheme, such as https://. Begin a folder with ./ or / if it looks like a host.

If the repository needs a password, put it into Maven's settings.xml, as the server with the id "talma".
END
}

# Sets version and head. The number of commits in the history is higher for each descendant, and the id
# separates the commits of different branches.
find_fixed_version() {
  head=$(commit)
  [ -n "$head" ] || refuse "a fixed version comes from the git history, but $root is no git checkout. Clone Talma with git."
  if [ "$(git -C "$root" rev-parse --is-shallow-repository)" != false ]; then
    refuse "a fixed version counts all commits, but this clone is shallow. Run: git fetch --unshallow"
  fi
  # An untracked file counts only in the folders that the artifacts are built from. So a project of
  # ./talma new, or a repository in a folder, may be in the checkout.
  changes=$(
    git -C "$root" --no-optional-locks status --porcelain --untracked-files=no &&
      git -C "$root" ls-files --others --exclude-standard -- .mvn modules examples/template docs/manual | sed 's/^/?? /'
  )
  if [ -n "$changes" ]; then
    refuse "a fixed version stands for one commit, but the checkout has uncommitted changes. Commit or remove them:
$changes"
  fi
  release=$(sed -n 's/.*<talma.release>\(.*\)<.*/\1/p' "$root/pom.xml")
  version=0.$release.$(git -C "$root" --no-replace-objects rev-list --count "$head")-g$(echo "$head" | cut -c 1-12)
}

# Sets url to the repository $1, which may be a folder.
find_repository() {
  case $1 in
    '' | -*) refuse "the repository is missing, as in: ./talma publish https://maven.example.com/releases" ;;
    http://* | https://*)
      host=${1#*://}
      case ${host%%/*} in
        '') refuse "$1 has no host" ;;
        *@*) refuse "do not put a user or a password into the URL. Put them into Maven's settings.xml, as the server with the id \"talma\"." ;;
      esac
      url=$1
      ;;
    *://* | file:*) url=$1 ;;
    *)
      case ${1%%/*} in
        localhost | [!.]*.* | *:*)
          refuse "$1 looks like a host. Begin a URL with https:// or http://. For a folder, write ./$1"
          ;;
      esac
      if ! mkdir -p -- "$1" 2>/dev/null || [ ! -w "$1" ]; then refuse "cannot write into the folder $1"; fi
      url=file://$(CDPATH='' cd -- "$1" && pwd | sed 's/%/%25/g; s/ /%20/g; s/#/%23/g; s/?/%3F/g')
      ;;
  esac
}

print_build_lines() {
  insecure=
  case $url in http://*) insecure='; isAllowInsecureProtocol = true' ;; esac
  cat <<END

Talma $version is published. In a pom.xml, write:

  <repositories>
    <repository>
      <id>talma</id>
      <url>$(printf '%s\n' "$url" | sed 's/&/\&amp;/g')</url>
    </repository>
  </repositories>
  <dependencies>
    <dependency>
      <groupId>dev.talma</groupId>
      <artifactId>talma-store</artifactId>
      <version>$version</version>
    </dependency>
  </dependencies>

In a build.gradle.kts, write:

  repositories {
      maven { name = "talma"; url = uri("$url")$insecure }
      mavenCentral()
  }
  dependencies {
      implementation("dev.talma:talma-store:$version")
  }

Or make a new project: ./talma new my-app --repository '$url'
END
}

# Says why Maven has failed with the log $1. To reject an overwrite, Nexus answers with 400 or 409, GitLab
# with 400, Artifactory with 403, and GitHub Packages with 409. These statuses can have other reasons, too.
explain_failure() {
  status=$(sed -En 's/.*Failed to deploy artifacts.*[Ss]tatus( code)?: (400|403|409).*/\2/p' "$1" | head -n 1)
  if [ -n "$status" ]; then
    say "Talma $version is probably there already: the repository has answered with $status, as it does to reject an overwrite."
    say "If the repository has all artifacts of this version, use them: they come from the same commit."
    say "If it has none, check that it accepts releases, and that your user may deploy."
  else
    say "Talma $version is not published, or only in part."
  fi
  say "If the repository needs a password, put it into Maven's settings.xml, as the server with the id \"talma\"."
}

# Builds in a clone, so that the new version touches no file of the checkout.
publish() {
  case " $* " in *' --help '* | *' -h '*) publish_usage && return ;; esac
  find_fixed_version
  find_repository "${1:-}"
  shift
  find_jdk
  need_node
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  git clone -q --shared --no-checkout "$root" "$work/talma"
  git -C "$work/talma" checkout -q --detach "$head"
  # With the date of the commit, each build of this version gives the same jars.
  "$work/talma/.ci/version" "$version" "$(git -C "$root" show -s --format=%cd --date=short "$head")" >/dev/null
  say "building Talma $version for $url (this takes a few minutes)…"
  # Maven runs in the caller's folder, so that a relative path such as "-s settings.xml" works.
  if ! JAVA_HOME=$jdk "$(command -v mvn || echo "$work/talma/mvnw")" -B -ntp -f "$work/talma" \
    -pl "$(cd "$work/talma" && printf '%s,' modules/*)." -am deploy -Dtalma.quick -Dmaven.test.skip=true \
    -Dmaven.install.skip=true -DdeployAtEnd=true -DaltDeploymentRepository="talma::$url" "$@" >"$work/log" 2>&1; then
    sed '/-> \[Help 1\]/q' "$work/log" | tail -n 25 >&2
    explain_failure "$work/log"
    exit 1
  fi
  print_build_lines
}
