openapi: 3.1.0
info:
  title: Muster admin API
  version: "1"
  summary: Reads and changes a running cluster.
  description: |
    All requests need a token: `Authorization: Bearer TOKEN`. `x-role` is the role that an endpoint requires; admin
    includes all roles, and each role includes viewer; `a|b` allows both. Viewers, deployers and backends do not receive
    the columns in `x-hidden-from-viewer`. Replies may get further fields in later releases.
    Errors are `application/problem+json` with a code of Muster, such as M0314.
paths:
  /v1/openapi.yaml:
    get:
      operationId: getContract
      summary: This document.
      x-role: viewer
      responses:
        "200": {description: The document.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/cluster:
    get:
      operationId: getCluster
      summary: The leader, and the numbers of nodes, users and instances.
      x-role: viewer
      x-cluster-call: {name: SUMMARY}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/masters:
    get:
      operationId: listMasters
      summary: The state of each master.
      x-role: viewer
      x-cluster-call: {name: MASTERS}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/nodes:
    get:
      operationId: listNodes
      summary: The nodes that have registered with the master.
      x-role: viewer
      x-table: nodes
      parameters: &query
        - {$ref: "#/components/parameters/where"}
        - {$ref: "#/components/parameters/order"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
        - {$ref: "#/components/parameters/explain"}
      responses: &records
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/users:
    get:
      operationId: listUsers
      summary: Players, attached or detached.
      x-role: viewer
      x-table: users
      x-hidden-from-viewer: [name]
      parameters: *query
      responses: *records
  /v1/instances:
    get:
      operationId: listInstances
      summary: Starting and running game instances.
      x-role: viewer
      x-table: instances
      x-hidden-from-viewer: [code]
      parameters: *query
      responses: *records
  /v1/parties:
    get:
      operationId: listParties
      summary: Parties, with their leaders and sizes.
      x-role: viewer
      x-table: parties
      x-hidden-from-viewer: [code]
      parameters: *query
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/party-users:
    get:
      operationId: listPartyUsers
      summary: The members of parties. The id is that of the user.
      x-role: viewer
      x-table: party-users
      parameters: *query
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/crashes:
    get:
      operationId: listCrashes
      summary: The latest 100 crashed instances. The order `newest` has the newest first.
      x-role: viewer
      x-table: crashes
      x-hidden-from-viewer: [exception, capture, jars]
      parameters: *query
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/crashes/{id}:
    get:
      operationId: getCrash
      summary: The crash of an instance, with `stackTrace` and, if it has a journal, the command `replay`.
      x-role: operator
      x-cluster-call: {name: CRASH}
      parameters:
        - {$ref: "#/components/parameters/id"}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/mailboxes:
    get:
      operationId: listMailboxes
      summary: Messages of the master that users have not acknowledged yet.
      x-role: viewer
      x-table: mailboxes
      parameters: *query
      responses: *records
  /v1/tables/{table}:
    get:
      operationId: listRecords
      summary: The records of any table of `muster find`, such as rooms.
      x-role: operator
      parameters:
        - name: table
          in: path
          required: true
          description: The name of the table.
          schema: {type: string, pattern: "^[a-z0-9-]{1,12}$"}
          example: rooms
        - {$ref: "#/components/parameters/where"}
        - {$ref: "#/components/parameters/order"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
        - {$ref: "#/components/parameters/explain"}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/operations:
    get:
      operationId: listOperations
      summary: Running and ended operations.
      x-role: viewer
      x-table: operations
      x-hidden-from-viewer: [by, reason, parameters, cancelled-by, key]
      parameters: *query
      responses: *records
    post:
      operationId: beginOperation
      summary: Changes the cluster.
      description: |
        The reply comes when the log has the request; GET its Location for the result. A repetition with the same
        Idempotency-Key returns the same operation. `x-kind-needs` has the required fields of each kind; `a|b` requires
        exactly one of them.
      x-role: operator|deployer
      x-kind-roles:
        promote: operator
        demote: operator
        drain: operator
        snapshot: operator
        kick: operator
        close-instance: operator
        move: operator
        start: operator
        stop: operator
        restart: operator
        replace: operator
        roll: operator
        change-queue: operator
        replace-ranges: operator
        rollback: operator|deployer
        deploy: deployer
        drill: admin
        change-setting: admin
        finalize: admin
      x-kind-needs: &needs
        promote: [target]
        drain: [target]
        kick: [target]
        close-instance: [target]
        move: [target]
        start: [target]
        stop: [target]
        restart: [target]
        replace: [target, by]
        roll: [target]
        change-queue: [target, definition|state|splitAt]
        replace-ranges: [target, by]
        drill: [target]
        change-setting: [target, value]
        finalize: [target]
        deploy: [target]
      x-kind-options:
        promote: [expectTerm]
        demote: [expectTerm]
        drain: [deadlineMs, atDeadline, spreadMs, joins, keep, force, move]
        move: [to]
        start: [build]
        stop: [graceMs, now]
        restart: [graceMs, now, build]
        replace: [graceMs, by]
        roll: [graceMs, build, settleMs, timeoutMs]
        snapshot: [timeoutMs]
        change-queue: [definition, state, splitAt]
        replace-ranges: [by]
        change-setting: [value]
        finalize: [withoutBackup]
        deploy: [share, crashes, replaces]
      x-option-roles: {force: admin, now: admin}
      parameters:
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [kind]
              properties:
                kind:
                  type: string
                  enum: [promote, demote, drain, snapshot, kick, close-instance, start, stop, restart, roll, drill,
                         replace, change-setting, change-queue, replace-ranges, finalize, move, deploy, rollback]
                target:
                  type: string
                  maxLength: 64
                  description: |
                    Name of a master; id or name of a node; id or name of a user; id of an instance; name of a setting
                    or a queue; a version. Missing for snapshot. For a roll: all, or names and kinds of nodes, separated
                    by commas.
                reason: {type: string, maxLength: 160, pattern: "^[^\\x00-\\x1f]*$"}
                by: {type: string, maxLength: 64, description: The node that replaces the target.}
                to: {type: string, maxLength: 64, description: "The game node to which an instance moves, by default any."}
                move: {type: boolean, description: The drain of a game node moves its instances to other nodes.}
                expectTerm: {type: integer, minimum: 0, description: Refuse if another term has begun.}
                value: {type: string, minLength: 1, maxLength: 64, description: "New value of a setting, such as 20s."}
                deadlineMs:
                  type: integer
                  minimum: 1
                  maximum: 604800000
                  description: End the drain after this time, by default an hour.
                atDeadline:
                  type: string
                  enum: [keep, stop, cancel]
                  description: What happens to players or instances that are left then, by default keep.
                spreadMs:
                  type: integer
                  minimum: 0
                  maximum: 3600000
                  description: Move the players over this time, by default 30 seconds.
                joins: {type: boolean, description: Running instances of the node still accept players.}
                keep: {type: boolean, description: The node takes nobody after a restart either.}
                force: {type: boolean, description: Drain the node even if no other one can take new players.}
                graceMs:
                  type: integer
                  minimum: 1000
                  maximum: 3600000
                  description: Drain a node other than a master for at most this time first, by default 30 seconds.
                build:
                  type: string
                  pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
                  description: Start another build, by the name of its directory.
                now: {type: boolean, description: "Without a drain or a handover, even if no other node is ready."}
                settleMs:
                  type: integer
                  minimum: 0
                  maximum: 3600000
                  description: Each node must be ready for this time before the next restarts, by default 5 seconds.
                timeoutMs:
                  type: integer
                  minimum: 1
                  maximum: 86400000
                  description: The longest wait for each node of a roll (2 minutes), or for a snapshot (10 minutes).
                definition: {type: object, description: "The whole queue, with `game` and `ruleSet`."}
                state: {type: string, enum: [open, paused, deleted], description: The new state of the queue.}
                splitAt: {type: number, description: The lowest key of a new range of the queue.}
                withoutBackup: {type: boolean, description: Finalize also if there is no recent backup.}
                share: {type: integer, minimum: 1, maximum: 100, description: Percent of the new instances; below 100 a trial.}
                crashes: {type: integer, minimum: 1, maximum: 1000000, description: "Crashes that end a trial, by default 3."}
                replaces: {type: string, maxLength: 12, description: Refuse if another version is current.}
            examples:
              start: {value: {kind: start, target: game-2}}
              stop: {value: {kind: stop, target: game-2, graceMs: 600000}}
              restart: {value: {kind: restart, target: master-1}}
              replace: {value: {kind: replace, target: game-1, by: game-2}}
              roll: {value: {kind: roll, target: all, build: 0.4.0}}
              drill: {value: {kind: drill, target: master-1}}
              promote: {value: {kind: promote, target: master-0, expectTerm: 4}}
              demote: {value: {kind: demote}}
              drain: {value: {kind: drain, target: session-1, spreadMs: 60000, reason: new kernel}}
              drain-last-node: {value: {kind: drain, target: session-1, force: true}}
              snapshot: {value: {kind: snapshot}}
              kick: {value: {kind: kick, target: ada, reason: insults in the chat}}
              close-instance: {value: {kind: close-instance, target: "281"}}
              move: {value: {kind: move, target: "281", to: game-2}}
              change-setting: {value: {kind: change-setting, target: master.grace, value: 20s}}
              pause-queue: {value: {kind: change-queue, target: arena, state: paused}}
              split-range: {value: {kind: change-queue, target: connect-four, splitAt: 1500}}
              replace-ranges: {value: {kind: replace-ranges, target: match-1, by: match-2}}
              finalize: {value: {kind: finalize, target: 0.2.0}}
              deploy: {value: {kind: deploy, target: 3k8f0d2m7q1x, share: 10}}
              rollback: {value: {kind: rollback}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        "202": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/operations/{operationId}:
    get:
      operationId: getOperation
      summary: An operation with its state and progress.
      description: |
        After the end of an operation that takes time, `restarted` lists the processes that restarted during it, and
        `down` those that no longer reply.
      x-role: viewer
      x-hidden-from-viewer: [by, reason, parameters, cancelled-by, key]
      parameters: &operation
        - {$ref: "#/components/parameters/operationId"}
      responses: &record
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/operations/{operationId}/cancel:
    post:
      operationId: cancelOperation
      summary: Requests the end of an operation.
      x-role: operator
      parameters:
        - {$ref: "#/components/parameters/operationId"}
        - {$ref: "#/components/parameters/key"}
      responses: *record
  /v1/tokens:
    get:
      operationId: listTokens
      summary: All tokens, without their secrets.
      x-role: admin
      responses: *records
    post:
      operationId: createToken
      summary: Creates a token. Only this reply contains it.
      x-role: admin
      parameters:
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name, role]
              properties:
                name: {type: string, pattern: "^[A-Za-z0-9._@-]{1,32}$"}
                role: {type: string, enum: [viewer, operator, admin, deployer, backend]}
                expiresDays: {type: integer, minimum: 1, maximum: 3650, default: 90}
                reason: {type: string, maxLength: 160, pattern: "^[^\\x00-\\x1f]*$"}
            examples:
              viewer: {value: {name: dashboard, role: viewer}}
      responses:
        "201": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/tokens/{tokenId}/revoke:
    post:
      operationId: revokeToken
      summary: Makes a token invalid at once.
      x-role: admin
      parameters:
        - name: tokenId
          in: path
          required: true
          schema: {type: integer, minimum: 1}
          example: 1
        - {$ref: "#/components/parameters/key"}
      responses: *record
  /v1/events:
    get:
      operationId: streamEvents
      summary: Changes as server-sent events.
      description: |
        Each event has the whole state of one topic, at most once a second. Its id grows with the log; send the last one
        as Last-Event-ID to get only what has changed since then. `reset` means that the cluster has an earlier state.
      x-role: viewer
      parameters:
        - name: topics
          in: query
          description: Some of cluster, masters, nodes, operations and monitor, with commas. By default the first four.
          schema: {type: string, pattern: "^[a-z]+(,[a-z]+)*$", maxLength: 40}
      responses:
        "200":
          description: A stream that ends with the token.
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /v1/audit:
    get:
      operationId: listAudit
      summary: Operations with the operators who requested them, and their reasons.
      x-role: operator
      x-table: operations
      parameters: *query
      responses: *records
  /v1/settings:
    get:
      operationId: listSettings
      summary: Settings of the cluster and of its processes, with ranges and purposes.
      x-role: operator
      x-cluster-call: {name: SETTINGS}
      parameters:
        - name: all
          in: query
          description: Also settings of processes that have their default value.
          schema: {type: boolean, default: false}
      responses: *records
  /v1/checks/{kind}:
    get:
      operationId: checkOperation
      summary: Checks the preconditions of an operation, and changes nothing.
      x-role: operator
      x-kind-needs: *needs
      parameters:
        - name: kind
          in: path
          required: true
          description: The kind of the operation.
          schema:
            type: string
            enum: [promote, demote, kick, close-instance, start, stop, restart, replace, drill, roll, drain]
          example: demote
        - name: target
          in: query
          description: As for the operation.
          schema: {type: string, maxLength: 64}
        - name: by
          in: query
          description: As for the operation replace.
          schema: {type: string, maxLength: 64}
        - name: games
          in: query
          description: Adds `games`, the instances that cannot move. It has the counts `ends`, `saved` and `stays`, and
            `sentences` with their ids and the causes. The options below are those of the operation.
          schema: {type: boolean, default: false}
        - {name: now, in: query, description: No drain., schema: {type: boolean}}
        - {name: graceMs, in: query, description: The longest drain., schema: {type: integer, minimum: 0}}
        - {name: move, in: query, description: A drain moves the instances., schema: {type: boolean}}
        - {name: atDeadline, in: query, description: Of a drain., schema: {type: string, enum: [keep, stop, cancel]}}
      responses: *record
  /v1/monitor:
    get:
      operationId: getMonitor
      summary: All processes with their states, the present rates, alerts and the latest operations.
      x-role: viewer
      responses: *record
  /v1/rates:
    get:
      operationId: getRates
      summary: Rates and latency percentiles over time. A point has the highest values of its interval.
      x-role: viewer
      parameters:
        - name: spanMs
          in: query
          description: Length of the time span, which ends now.
          schema: {type: integer, minimum: 10000, maximum: 86400000, default: 600000}
      responses: *record
  /v1/timeline:
    get:
      operationId: listTimeline
      summary: Elections, faults, alerts, new builds and snapshots that the admin process has seen, newest first.
      x-role: viewer
      responses: *records
  /v1/processes:
    get:
      operationId: listProcesses
      summary: The name, kind and id of each master, and of each node in admin.hostsFile.
      x-role: viewer
      x-cluster-call: {name: PROCESSES}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/processes/{name}:
    get:
      operationId: getProcess
      summary: All counters of a master or node.
      x-role: viewer
      parameters:
        - name: name
          in: path
          required: true
          description: Its name in the hosts file.
          schema: {type: string, maxLength: 64}
          example: master-0
      responses: *record
  /v1/games:
    get:
      operationId: listGames
      summary: The game types that the game nodes in admin.hostsFile run.
      x-role: viewer
      x-cluster-call: {name: GAMES}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/snapshots:
    get:
      operationId: listSnapshots
      summary: The newest snapshot of each master that replies.
      x-role: viewer
      x-cluster-call: {name: SNAPSHOTS}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/upgrade:
    get:
      operationId: getUpgrade
      summary: The feature level of the cluster, and the release and the version of each process.
      x-role: viewer
      x-cluster-call: {name: UPGRADE}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/upgrade/{version}:
    get:
      operationId: checkUpgrade
      summary: Checks the preconditions of the operation finalize. `isNeeded` is false if it would change nothing.
      x-role: operator
      x-cluster-call: {name: CHECK_UPGRADE}
      parameters:
        - name: version
          in: path
          required: true
          description: The version that all processes run.
          schema: {type: string, maxLength: 64}
          example: 0.2.0
        - name: withoutBackup
          in: query
          description: As for the operation.
          schema: {type: boolean, default: false}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/users/{user}/revoke-keys:
    post:
      operationId: revokeKeys
      summary: Makes the keys of a user invalid, and disconnects the user.
      x-role: operator
      x-cluster-call: {name: REVOKE_KEYS, audit: CHANGE_TOKEN}
      parameters:
        - name: user
          in: path
          required: true
          description: The id or the name of the user.
          schema: {type: string, maxLength: 128}
          example: ada
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                clientId: {type: boolean, description: Nobody can log in as this guest again.}
            examples:
              keys: {value: {clientId: false}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/keys/revoke:
    post:
      operationId: revokeAllKeys
      summary: Makes the keys of all users invalid. Everybody stays connected.
      x-role: admin
      x-cluster-call: {name: REVOKE_ALL_KEYS, audit: CHANGE_TOKEN}
      parameters:
        - {$ref: "#/components/parameters/key"}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/areas:
    get:
      operationId: listAreas
      summary: The areas that players enter by name. The table layers has their instances.
      x-role: viewer
      x-table: areas
      parameters: *query
      responses: *records
  /v1/areas/{area}/define:
    post:
      operationId: putArea
      summary: Creates an area, which needs a game and a capacity, or changes the given fields.
      x-role: admin
      x-cluster-call: {name: PUT_AREA, audit: CHANGE_SETTING}
      parameters:
        - name: area
          in: path
          required: true
          description: The name of the area.
          schema: {type: string, maxLength: 12}
          example: town
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                game: {type: string, maxLength: 16}
                capacity: {type: integer, minimum: 1, maximum: 200, description: The seats of a layer.}
                reserve: {type: integer, minimum: 0, description: Seats for parties; by default a tenth.}
                policy: {type: string, enum: [fill, spread]}
                layersMax: {type: integer, minimum: 1, maximum: 4096}
                idleMs: {type: integer, minimum: 0, description: The time after which an empty layer closes.}
                parameters: {type: object, maxProperties: 16, description: Numbers and words; null removes one.}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              town: {value: {game: realm, capacity: 50}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/areas/{area}/delete:
    post:
      operationId: deleteArea
      summary: Deletes an area. Its layers close when they are empty.
      x-role: admin
      x-cluster-call: {name: DELETE_AREA, audit: CHANGE_SETTING}
      parameters:
        - name: area
          in: path
          required: true
          description: The name of the area.
          schema: {type: string, maxLength: 12}
          example: town
        - {$ref: "#/components/parameters/key"}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/versions:
    get:
      operationId: listVersions
      summary: The versions of the games with their instances, players and crashes, newest first.
      x-role: viewer
      x-cluster-call: {name: VERSIONS}
      responses: *records
    post:
      operationId: uploadVersion
      summary: Stores the jar of a version, and returns its name for the operation deploy.
      description: The body is the jar, of up to 128 MiB. A version that is not deployed within ten minutes is deleted.
      x-role: deployer
      responses: *record
  /v1/versions/files/{file}:
    get:
      operationId: getVersionFile
      summary: The jar of a version as NAME.jar, or what its clients may read as NAME.zip.
      x-role: deployer
      parameters:
        - name: file
          in: path
          required: true
          description: The name of the file.
          schema: {type: string, maxLength: 16}
          example: 3k8f0d2m7q1x.jar
      responses:
        "200": {description: The file.}
        default: {$ref: "#/components/responses/Problem"}
  /v1/versions/checks/{version}:
    post:
      operationId: beginCheck
      summary: Begins to replay the newest games in admin.dataDir with an uploaded version.
      x-role: deployer
      x-changes-nothing: true
      parameters: &version
        - name: version
          in: path
          required: true
          description: The name of the version.
          schema: {type: string, maxLength: 12}
          example: 3k8f0d2m7q1x
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                instances: {type: integer, minimum: 1, maximum: 1000, description: "How many to replay, by default 100."}
            examples:
              newest: {value: {instances: 20}}
      responses: *record
    get:
      operationId: getCheck
      summary: The state of the latest check, and its findings when it is done.
      x-role: deployer
      parameters: *version
      responses: *record
  /v1/backups:
    get:
      operationId: listBackups
      summary: The backups in admin.backupDir, oldest first.
      x-role: operator
      responses: *records
  /v1/queues:
    get:
      operationId: listQueues
      summary: Each queue on each match node, with its ranges and waiting times.
      x-role: viewer
      x-cluster-call: {name: QUEUES}
      responses: *records
  /v1/tickets:
    get:
      operationId: listTickets
      summary: The waiting players with their attributes, oldest first, and their number as `total`.
      x-role: operator
      x-cluster-call: {name: TICKETS}
      parameters:
        - name: queue
          in: query
          description: By default all queues.
          schema: {type: string, maxLength: 12}
        - {$ref: "#/components/parameters/limit"}
      responses: *records
  /v1/matches/{id}:
    get:
      operationId: explainMatch
      summary: Explains the waiting or recently ended ticket of a user, or a recent match.
      x-role: operator
      x-cluster-call: {name: EXPLAIN}
      parameters:
        - name: id
          in: path
          required: true
          description: The id of a match, or the id or the name of a user.
          schema: {type: string, maxLength: 128}
          example: "1"
      responses: *record
  /v1/users/{id}/messages:
    get:
      operationId: getUserMessages
      summary: The latest messages of a user, from the captures in admin.dataDir.
      x-role: operator
      parameters:
        - {$ref: "#/components/parameters/id"}
      responses: *record
  /v1/instances/{id}/messages:
    get:
      operationId: getInstanceMessages
      summary: The latest entries in the journal of an instance, and the state of a typed game, from admin.dataDir.
      x-role: operator
      parameters:
        - {$ref: "#/components/parameters/id"}
      responses: *record
  /v1/instances/{id}/state:
    get:
      operationId: getInstanceState
      summary: The state of an instance after a tick, from a replay of its journal in admin.dataDir.
      description: >-
        The reply has `gameType`, `version`, `tick`, `firstTick`, `lastTick`, `seats` and `notes`. It has `exception` if
        the game threw, and `difference` if the replay differs from the live run. A typed game adds `state`, with its
        hidden fields: nodes with `name` and `value` as texts. A branch has `path` and `size`, and `children` if it is
        open. More than 100 children are grouped in ranges, and no branch opens beyond 2,000 nodes.
      x-role: operator
      parameters:
        - {$ref: "#/components/parameters/id"}
        - name: tick
          in: query
          description: By default the last captured tick. A tick outside the capture means the nearest one.
          schema: {type: string, pattern: "^[0-9]{1,18}$"}
        - name: seat
          in: query
          description: A seat, or `spectators`, for the state as they see it. By default the whole state.
          schema: {type: string, pattern: "^([0-9]{1,3}|spectators)$"}
        - name: open
          in: query
          description: The paths of the open branches, separated by commas. By default the small fields of the state.
          schema: {type: string, maxLength: 2000}
      responses: *record
  /v1/instances/{id}/moves:
    get:
      operationId: listInstanceMoves
      summary: About 100 moves of an instance, as `muster replay instance --moves` lists them.
      description: >-
        Each of `items` has `tick`, `kind`, `name`, and the texts `call` and `effects`; that of a player also `seat`
        and `player`. The page begins at the tick `from`. Unless it is the last page, pass `next` as `from`.
      x-role: operator
      parameters:
        - {$ref: "#/components/parameters/id"}
        - name: from
          in: query
          description: The first tick of the page.
          schema: {type: string, pattern: "^[0-9]{1,18}$"}
        - name: around
          in: query
          description: Without `from`, the page begins some moves before this tick. By default the last tick.
          schema: {type: string, pattern: "^[0-9]{1,18}$"}
      responses: *record
  /v1/replay:
    get:
      operationId: replayLog
      summary: The records and the next entries at a position of the log in admin.dataDir.
      x-role: operator
      parameters:
        - name: position
          in: query
          description: By default the end of the log.
          schema: {type: string, pattern: "^[0-9]{1,18}$"}
        - name: table
          in: query
          description: By default users.
          schema: {type: string, enum: [users, instances, nodes, operations]}
        - {$ref: "#/components/parameters/where"}
      responses: *record
  /v1/accounts:
    get:
      operationId: listAccounts
      summary: A page of all accounts. With SQLite and PostgreSQL the newest come first.
      x-role: operator
      x-world-call: {name: ACCOUNTS, page: /accounts/list}
      parameters:
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses: *records
  /v1/account-names:
    get:
      operationId: listAccountNames
      summary: The names of accounts. Unknown and deleted accounts are left out.
      x-role: operator
      x-world-call: {name: NAMES, page: /accounts/names}
      parameters:
        - name: ids
          in: query
          required: true
          description: At most 100 ids, separated by commas.
          schema: {type: string, pattern: "^[0-9]{1,18}(,[0-9]{1,18}){0,99}$"}
          example: "1"
      responses: *records
  /v1/accounts/search:
    post:
      operationId: findAccounts
      summary: Finds accounts by id, name, e-mail address, or the subject of an issuer or of Steam.
      description: Changes nothing. It is a POST, since proxies log URLs.
      x-role: operator
      x-world-call: {name: FIND, page: /accounts/find}
      x-changes-nothing: true
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [text]
              properties:
                text: {type: string, minLength: 1, maxLength: 320, description: "The whole value, not a part."}
            examples:
              name: {value: {text: ada}}
              e-mail: {value: {text: ada@example.com}}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}:
    get:
      operationId: getAccount
      summary: An account with its masked credentials, ban, balances and ratings, and its user while it is online.
      x-role: operator
      x-world-call: {name: SHOW, page: /accounts/show}
      parameters:
        - {$ref: "#/components/parameters/id"}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/documents:
    get:
      operationId: listDocuments
      summary: All documents of an account. Each has `text` if it is UTF-8, and otherwise `base64`.
      x-role: operator
      x-world-call: {name: DOCUMENTS, page: /accounts/documents}
      parameters:
        - {$ref: "#/components/parameters/id"}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/remove-document:
    post:
      operationId: removeDocument
      summary: Removes a document of an account from a public collection.
      x-role: operator
      x-world-call: {name: REMOVE_DOCUMENT, page: /accounts/remove_document, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [collection, name]
              properties:
                collection: {type: string, minLength: 1, maxLength: 12}
                name: {type: string, minLength: 1, maxLength: 64}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {collection: profile, name: motto, reason: reported}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/put-document:
    post:
      operationId: putDocument
      summary: Replaces a document of an account with a text, unless it has another version or a game has loaded it.
      x-role: operator
      x-world-call: {name: PUT_DOCUMENT, page: /accounts/put_document, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [collection, name, version, text]
              properties:
                collection: {type: string, minLength: 1, maxLength: 12}
                name: {type: string, minLength: 1, maxLength: 48}
                version: {type: integer, minimum: 0, description: The present version; 0 for a new document.}
                text: {type: string, maxLength: 65536}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {collection: daily, name: main, version: 0, text: '{"streak":7}'}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/call:
    post:
      operationId: callService
      summary: Calls a method of a service for an account.
      description: |
        The call is applied once for each account and Idempotency-Key, and a repetition gets the first reply. The reply
        has `outcome`: applied with `result`, or refused with `code`. After a problem, repeat the request with its key.
      x-role: operator|backend
      x-world-call: {name: CALL, page: /services/call}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [method]
              properties:
                method: {type: string, minLength: 1, maxLength: 48}
                arguments: {type: object, description: The parameters by name.}
            examples:
              change: {value: {method: shop.deliver, arguments: {gems: 500}}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/services/call:
    post:
      operationId: callClusterService
      summary: Calls a method of a service without an account, as callService does.
      x-role: operator|backend
      x-world-call: {name: CLUSTER_CALL, page: /services/call}
      parameters:
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [method]
              properties:
                method: {type: string, minLength: 1, maxLength: 48}
                arguments: {type: object, description: The parameters by name.}
            examples:
              change: {value: {method: meta.announce}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/services:
    get:
      operationId: listServices
      summary: The methods of the services, each with its `calls`, its `meanMs`, and its `results` by code.
      x-role: viewer
      x-world-call: {name: SERVICES, page: /services/list}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/friends:
    get:
      operationId: listFriends
      summary: The other accounts by `id`, each with its `relation`, which is friend, incoming, outgoing or blocked.
      x-role: operator
      x-world-call: {name: FRIENDS, page: /accounts/friends}
      parameters:
        - {$ref: "#/components/parameters/id"}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/ledger:
    get:
      operationId: listLedger
      summary: The movements of an account's currency and items, newest first.
      x-role: operator
      x-world-call: {name: LEDGER, page: /accounts/ledger}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/grant:
    post:
      operationId: grantAssets
      summary: Gives currency and items, or takes them with negative amounts.
      description: |
        All amounts are applied or none, and once for each Idempotency-Key, whichever token sends it. The number of an
        order is a good key.
      x-role: operator
      x-world-call: {name: GRANT, page: /accounts/grant, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [assets]
              properties:
                assets:
                  type: object
                  minProperties: 1
                  maxProperties: 32
                  description: Amounts other than 0, by the names of assets.
                  additionalProperties: {type: integer, minimum: -9007199254740991, maximum: 9007199254740991}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              grant: {value: {assets: {coins: 500, sword: 1}, reason: order 4711}}
              take: {value: {assets: {coins: -500}, reason: refund of order 4711}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/ban:
    post:
      operationId: banAccount
      summary: Logs an account out, and refuses its logins. The player is shown the reason and the end.
      x-role: operator
      x-world-call: {name: BAN, page: /accounts/ban, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [reason]
              properties:
                reason: {$ref: "#/components/schemas/Reason"}
                untilMs: {type: integer, minimum: 1, description: The end in epoch milliseconds. By default none.}
            examples:
              ban: {value: {reason: cheating}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/unban:
    post:
      operationId: unbanAccount
      summary: Ends a ban.
      x-role: operator
      x-world-call: {name: UNBAN, page: /accounts/unban, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody: &reason
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              reason: {value: {reason: ticket 815}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/logout:
    post:
      operationId: logOutAccount
      summary: Logs an account out everywhere, and revokes its tokens.
      x-role: operator
      x-world-call: {name: LOGOUT, page: /accounts/logout, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody: *reason
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/reset-password:
    post:
      operationId: resetPassword
      summary: Gives an account a random password, and logs it out everywhere. Only this reply contains the password.
      x-role: admin
      x-world-call: {name: PASSWORD, page: /accounts/password, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                keepCredentials: {type: boolean, description: "True to leave devices, Steam and issuers linked."}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              reason: {value: {reason: ticket 815}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/rename:
    post:
      operationId: renameAccount
      summary: Gives an account another name. The player stays logged in.
      x-role: operator
      x-world-call: {name: RENAME, page: /accounts/rename, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name]
              properties:
                name: {type: string, minLength: 1, maxLength: 256}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              name: {value: {name: Ada Byron, reason: ticket 815}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/unlink:
    post:
      operationId: unlinkCredential
      summary: Removes a credential other than the last one, and logs the account out everywhere.
      x-role: admin
      x-world-call: {name: UNLINK, page: /accounts/unlink, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [credentialId]
              properties:
                credentialId: {type: integer, minimum: 1, description: From the credentials of the account.}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              device: {value: {credentialId: 4711, reason: stolen phone}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/export:
    post:
      operationId: exportAccount
      summary: Returns all data of an account, and records that in the audit. Credentials are not masked.
      x-role: admin
      x-world-call: {name: EXPORT, page: /accounts/export, audit: EXPORT_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody: *reason
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/delete:
    post:
      operationId: deleteAccount
      summary: Deletes an account with its credentials, documents, balances and ledger, for good.
      x-role: admin
      x-world-call: {name: DELETE, page: /accounts/delete, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody: *reason
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards:
    get:
      operationId: listLeaderboards
      summary: All leaderboards, each with the season that runs.
      x-role: viewer
      x-world-call: {name: LEADERBOARD_LIST, page: /leaderboard/list}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{board}:
    get:
      operationId: getLeaderboard
      summary: A leaderboard with the season that runs.
      x-role: viewer
      x-world-call: {name: LEADERBOARD_SHOW, page: /leaderboard/show}
      parameters:
        - {$ref: "#/components/parameters/board"}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{board}/entries:
    get:
      operationId: listScores
      summary: At most 100 entries of a season, in the order of their ranks.
      x-role: viewer
      x-world-call: {name: LEADERBOARD_ENTRIES, page: /leaderboard/entries}
      parameters:
        - {$ref: "#/components/parameters/board"}
        - {$ref: "#/components/parameters/limit"}
        - name: season
          in: query
          description: The number of a season. The default is the season that runs.
          schema: {type: integer, minimum: 1, maximum: 2147483647}
        - name: cursor
          in: query
          description: The value `next` of the previous page.
          schema: {type: string, maxLength: 64}
        - name: around
          in: query
          description: The id of an account, for its entry and its neighbours. A cursor continues behind them.
          schema: {type: string, pattern: "^[1-9][0-9]{0,17}$"}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{board}/seasons:
    get:
      operationId: listSeasons
      summary: The closed seasons that the store has, the latest first.
      x-role: viewer
      x-world-call: {name: LEADERBOARD_SEASONS, page: /leaderboard/seasons}
      parameters:
        - {$ref: "#/components/parameters/board"}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{board}/define:
    post:
      operationId: putLeaderboard
      summary: Creates a leaderboard, or changes the given fields. An empty text removes the schedule or the rewards.
      x-role: admin
      x-world-call: {name: LEADERBOARD_PUT, page: /leaderboard/put, audit: CHANGE_LEADERBOARD}
      parameters:
        - {$ref: "#/components/parameters/board"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                operator: {type: string, enum: [best, last, sum]}
                order: {type: string, enum: [descending, ascending]}
                subOrder: {type: string, enum: [descending, ascending]}
                schedule: {type: string, maxLength: 64}
                zone: {type: string, maxLength: 48}
                rewards: {type: string, maxLength: 248}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              put: {value: {operator: sum, schedule: weekly, zone: Europe/Berlin, rewards: "1:coins=100"}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{board}/scores:
    post:
      operationId: writeScore
      summary: Applies a score, once for each Idempotency-Key.
      x-role: operator
      x-world-call: {name: LEADERBOARD_SCORE, page: /leaderboard/score, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/board"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [id, value]
              properties:
                id: {type: integer, minimum: 1, maximum: 9007199254740991, description: The account.}
                value: {type: integer, minimum: -9007199254740991, maximum: 9007199254740991}
                subValue: {type: integer, minimum: -2147483648, maximum: 2147483647}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              score: {value: {id: 1, value: 100}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{board}/strike:
    post:
      operationId: strikeScore
      summary: Removes the entry of an account from the season that runs. The audit keeps the entry.
      x-role: operator
      x-world-call: {name: LEADERBOARD_STRIKE, page: /leaderboard/strike, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/board"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [id]
              properties:
                id: {type: integer, minimum: 1, maximum: 9007199254740991, description: The account.}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              strike: {value: {id: 1, reason: cheat}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{board}/close:
    post:
      operationId: closeSeason
      summary: Closes the season now, and grants its rewards.
      x-role: admin
      x-world-call: {name: LEADERBOARD_CLOSE, page: /leaderboard/close, audit: CHANGE_LEADERBOARD}
      parameters:
        - {$ref: "#/components/parameters/board"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              close: {value: {reason: event is over}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards/{board}/delete:
    post:
      operationId: deleteLeaderboard
      summary: Deletes a leaderboard with all its seasons.
      description: If a game declares the leaderboard, the next start of a game node creates it again.
      x-role: admin
      x-world-call: {name: LEADERBOARD_DELETE, page: /leaderboard/delete, audit: CHANGE_LEADERBOARD}
      parameters:
        - {$ref: "#/components/parameters/board"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              delete: {value: {reason: not used}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/mute:
    post:
      operationId: muteAccount
      summary: Refuses the chat messages of an account. The player is shown the reason and the end.
      x-role: operator
      x-world-call: {name: MUTE, page: /accounts/mute, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [reason]
              properties:
                reason: {$ref: "#/components/schemas/Reason"}
                untilMs: {type: integer, minimum: 1, description: The end in epoch milliseconds. By default none.}
                channel: {type: string, maxLength: 256, description: "Such as lobby or guild:7. By default all."}
            examples:
              muteAccount: {value: {reason: insults, channel: lobby}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/unmute:
    post:
      operationId: unmuteAccount
      summary: Lifts the mutes of an account.
      x-role: operator
      x-world-call: {name: UNMUTE, page: /accounts/unmute, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                reason: {$ref: "#/components/schemas/Reason"}
                channel: {type: string, maxLength: 256, description: "Such as lobby or guild:7. By default all."}
            examples:
              unmuteAccount: {value: {reason: ticket 815}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/notify:
    post:
      operationId: notifyAccount
      summary: Sends a notification to an account, once for each Idempotency-Key. It waits for an offline player.
      x-role: operator
      x-world-call: {name: NOTIFY, page: /accounts/notify, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [text]
              properties:
                text: {type: string, minLength: 1, maxLength: 2000, description: "At most 2,000 bytes."}
            examples:
              notifyAccount: {value: {text: Your order has arrived}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/announcements:
    post:
      operationId: announce
      summary: Sends a notification to all players, once for each Idempotency-Key.
      x-role: operator
      x-world-call: {name: ANNOUNCE, page: /moderation/announce, audit: MODERATE}
      parameters:
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [text]
              properties:
                text: {type: string, minLength: 1, maxLength: 2000, description: "At most 2,000 bytes."}
            examples:
              announce: {value: {text: Maintenance at noon}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/mutes:
    get:
      operationId: listMutes
      summary: The mutes of accounts.
      x-role: operator
      x-table: mutes
      parameters:
        - {$ref: "#/components/parameters/where"}
        - {$ref: "#/components/parameters/order"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/reports:
    get:
      operationId: listReports
      summary: The chat messages that players have reported, oldest first.
      x-role: operator
      x-world-call: {name: REPORTS, page: /moderation/reports}
      parameters:
        - {name: all, in: query, description: Lists closed reports too., schema: {type: boolean, default: false}}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/reports/{id}/close:
    post:
      operationId: closeReport
      summary: Records the decision about a report, and changes nothing else.
      x-role: operator
      x-world-call: {name: CLOSE_REPORT, page: /moderation/close, audit: MODERATE}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [outcome]
              properties:
                outcome: {type: string, enum: [upheld, dismissed]}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              closeReport: {value: {outcome: upheld, reason: muted for a day}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/assets:
    get:
      operationId: listAssets
      summary: The assets that games and operators have defined, and whether each is tradable.
      x-role: operator
      x-world-call: {name: ASSET_LIST, page: /assets/list}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/assets/define:
    post:
      operationId: putAsset
      summary: Decides if players may move an asset under `master.strict`.
      x-role: admin
      x-world-call: {name: ASSET_PUT, page: /assets/put, audit: CHANGE_SETTING}
      parameters:
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [asset, tradable]
              properties:
                asset: {type: string, minLength: 1, maxLength: 48}
                tradable: {type: boolean}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {asset: sword, tradable: true}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/guilds:
    get:
      operationId: findGuilds
      summary: A page of the guilds whose names begin with a text.
      x-role: operator
      x-world-call: {name: GUILDS, page: /guilds/guilds}
      parameters:
        - {name: name, in: query, description: "The beginning, in any case.", schema: {type: string, maxLength: 32}}
        - {name: cursor, in: query, description: The value `next` of a page., schema: {type: string, maxLength: 40}}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/guilds/{id}:
    get:
      operationId: getGuild
      summary: A guild with its ranks, members and balances.
      x-role: operator
      x-world-call: {name: GUILD, page: /guilds/guild}
      parameters:
        - {$ref: "#/components/parameters/id"}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/guilds/{id}/audit:
    get:
      operationId: listGuildAudit
      summary: The changes of a guild, newest first, 50 on a page.
      x-role: operator
      x-world-call: {name: GUILD_AUDIT, page: /guilds/guild_audit}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/guilds/{id}/rename:
    post:
      operationId: renameGuild
      summary: Gives a guild another name.
      x-role: operator
      x-world-call: {name: GUILD_RENAME, page: /guilds/guild_rename, audit: CHANGE_GUILD}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name]
              properties:
                name: {type: string, minLength: 1, maxLength: 64}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {name: Larks, reason: reported}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/guilds/{id}/clear-texts:
    post:
      operationId: clearGuildTexts
      summary: Empties the description of a guild, and resets the names of its ranks.
      x-role: operator
      x-world-call: {name: GUILD_CLEAR, page: /guilds/guild_clear, audit: CHANGE_GUILD}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {reason: reported}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/guilds/{id}/documents:
    get:
      operationId: listGuildDocuments
      summary: All documents of a guild, in the form of those of an account.
      x-role: operator
      x-world-call: {name: GUILD_DOCUMENTS, page: /guilds/guild_documents}
      parameters:
        - {$ref: "#/components/parameters/id"}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/guilds/{id}/remove-document:
    post:
      operationId: removeGuildDocument
      summary: Removes a document of a guild.
      x-role: operator
      x-world-call: {name: GUILD_REMOVE_DOCUMENT, page: /guilds/guild_remove_document, audit: CHANGE_GUILD}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name]
              properties:
                name: {type: string, minLength: 1, maxLength: 64}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {name: motto, reason: reported}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/guilds/{id}/disband:
    post:
      operationId: disbandGuild
      summary: Ends a guild. Its assets go to its leader.
      x-role: operator
      x-world-call: {name: DISBAND, page: /guilds/disband, audit: CHANGE_GUILD}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {reason: reported}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/guilds/{id}/kick:
    post:
      operationId: kickGuildMember
      summary: Removes a member. A leader gets a successor.
      x-role: operator
      x-world-call: {name: EXPEL, page: /guilds/expel, audit: CHANGE_GUILD}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [accountId]
              properties:
                accountId: {type: integer, minimum: 1}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {accountId: 1, reason: reported}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/guilds/{id}/leader:
    post:
      operationId: setGuildLeader
      summary: Makes a member the leader.
      x-role: operator
      x-world-call: {name: APPOINT, page: /guilds/appoint, audit: CHANGE_GUILD}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [accountId]
              properties:
                accountId: {type: integer, minimum: 1}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {accountId: 1, reason: reported}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/chat/messages:
    get:
      operationId: listChatMessages
      summary: The messages of a chat channel, newest first. A page has at most 256.
      x-role: operator
      x-world-call: {name: CHAT_HISTORY, page: /chat/history}
      parameters:
        - name: channel
          in: query
          required: true
          description: A name, `announcements`, or a kind with an id, such as `guild:7` or `inbox:4711`.
          schema: {type: string, minLength: 1, maxLength: 64}
          example: lobby
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/chat/remove:
    post:
      operationId: removeChatMessage
      summary: Deletes the text of a chat message, for its readers and in the history.
      x-role: operator
      x-world-call: {name: CHAT_REMOVE, page: /chat/remove, audit: MODERATE}
      parameters:
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [channel, number]
              properties:
                channel: {type: string, minLength: 1, maxLength: 64}
                number: {type: integer, minimum: 1}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              remove: {value: {channel: lobby, number: 42, reason: insult}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/store:
    get:
      operationId: getStore
      summary: Shards, statistics and slow operations of the store, and the spool of each game node.
      x-role: viewer
      x-world-call: {name: STATUS, page: /store/status}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/event-stream:
    get:
      operationId: getEventStream
      summary: The sinks of the event stream, the events that wait for each, and the world node that ships them.
      x-role: viewer
      x-world-call: {name: EVENTS, page: /events/status}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/store/audit:
    get:
      operationId: auditLedger
      summary: Compares every balance with the ledger. It reads the whole ledger.
      x-role: operator
      x-world-call: {name: AUDIT, page: /store/audit}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/store/owed:
    get:
      operationId: listOwedGrants
      summary: At most 100 rewards and guild assets that their accounts cannot take yet, the oldest first.
      x-role: operator
      x-world-call: {name: OWED, page: /store/owed}
      parameters:
        - {$ref: "#/components/parameters/limit"}
        - name: after
          in: query
          description: The value `next` of the previous page.
          schema: {type: string, pattern: "^[0-9]{1,18}$"}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/store/parked:
    get:
      operationId: listParkedOwners
      summary: Accounts whose writes wait in a spool, because the store has refused the first one for good.
      x-role: operator
      x-world-call: {name: PARKED}
      responses:
        "200": {$ref: "#/components/responses/Records"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/store/parked/{id}/retry:
    post:
      operationId: retryParkedOwner
      summary: Sends the refused write of a parked owner again.
      x-role: operator
      x-world-call: {name: RETRY, audit: CHANGE_SPOOL}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody: *reason
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/store/parked/{id}/skip:
    post:
      operationId: skipParkedWrite
      summary: Drops the refused write of a parked owner, so that its later writes continue.
      x-role: admin
      x-world-call: {name: SKIP, audit: CHANGE_SPOOL}
      parameters:
        - {$ref: "#/components/parameters/id"}
        - {$ref: "#/components/parameters/key"}
      requestBody: *reason
      responses:
        "200": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/store/shards:
    post:
      operationId: addShard
      summary: Adds a database to the store, and moves a share of the slots to it.
      description: The reply is an operation; GET its Location for the progress.
      x-role: admin
      parameters:
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                url:
                  type: string
                  maxLength: 200
                  description: As store.url, without a password. With SQLite by default the next file beside the first.
                resume: {type: integer, minimum: 1, description: The id of an addition that is paused or has failed.}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              sqlite: {value: {reason: more players}}
              postgresql: {value: {url: "postgresql://db-2:5432/muster?user=muster"}}
              resume: {value: {resume: 12}}
      responses:
        "200": {$ref: "#/components/responses/Record"}
        "202": {$ref: "#/components/responses/Record"}
        default: {$ref: "#/components/responses/Problem"}
  /v1/session:
    get:
      operationId: getCaller
      summary: The name and the role of the caller.
      x-role: viewer
      responses: *record
    post:
      operationId: beginSession
      summary: Exchanges a token for a browser session, which needs the cookie and the header X-Muster-Console.
      x-role: viewer
      responses: *record
  /v1/session/end:
    post:
      operationId: endSession
      summary: Ends the session of the cookie.
      x-role: viewer
      responses: *record
  /v1/openapi.json:
    get:
      operationId: getContractAsJson
      summary: This document as JSON.
      x-role: viewer
      responses: *record
components:
  parameters:
    id:
      name: id
      in: path
      required: true
      schema: {type: string, pattern: "^[1-9][0-9]{0,17}$"}
      example: "1"
    board:
      name: board
      in: path
      required: true
      schema: {type: string, pattern: "^[a-z0-9._-]{1,12}$"}
      example: arena
    explain:
      name: explain
      in: query
      description: Adds the plan of the query as `explanation`.
      schema: {type: boolean, default: false}
    key:
      name: Idempotency-Key
      in: header
      required: true
      description: A random text, the same for all repetitions of one request.
      schema: {type: string, minLength: 8, maxLength: 100}
      example: 5b0c2f7e-1
    operationId:
      name: operationId
      in: path
      required: true
      schema: {type: string, pattern: "^(op-)?[1-9][0-9]{0,17}$"}
      example: op-1
    where:
      name: where
      in: query
      description: Conditions as for `muster find`, separated by spaces. All must match.
      schema: {type: string, maxLength: 500}
      example: state=running free>0
    order:
      name: order
      in: query
      description: A numeric field to sort by, ascending.
      schema: {type: string, maxLength: 12}
    limit:
      name: limit
      in: query
      description: Maximum number of records.
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    after:
      name: after
      in: query
      description: The value `next` of the previous page. The other parameters must be the same.
      schema: {type: string, maxLength: 100}
  responses:
    Record:
      description: An object.
      content:
        application/json:
          schema: {type: object}
    Records:
      description: A page of records, valid at one position of the log.
      content:
        application/json:
          schema:
            type: object
            required: [items]
            properties:
              position: {type: integer, description: Log position at which the page is valid.}
              replica: {type: string, description: The master that replied.}
              explanation: {type: string, description: "The plan of the query, if it was requested."}
              items: {type: array, items: {type: object}}
              next: {type: string, description: "Pass it as `after` to get the next page. Missing on the last page."}
    Problem:
      description: The request failed.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
  schemas:
    Reason:
      type: string
      maxLength: 160
      pattern: "^[^\\x00-\\x1f]*$"
      description: For the audit, which is never erased. Put no personal data into it.
    Problem:
      type: object
      required: [type, title, status, code, detail]
      properties:
        type: {type: string}
        title: {type: string, description: What the code means in general.}
        status: {type: integer}
        code: {type: string, description: "A code of Muster, such as M0314; see docs/reference/errors.md."}
        detail: {type: string, description: What happened in this case.}
        retryAfterMs: {type: integer, description: When to repeat the request.}
