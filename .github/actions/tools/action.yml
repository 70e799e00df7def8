name: Maven and Node.js
description: Puts the versions that the project needs on the PATH. The JDK has to be set up before.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    - name: Use the Maven of the wrapper
      shell: bash
      run: ./mvnw -B --version | sed -n 's|^Maven home: \(.*\)|\1/bin|p' >>"$GITHUB_PATH"
