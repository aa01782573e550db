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
security: [{token: []}]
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Cluster"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/masters:
    get:
      operationId: listMasters
      summary: The state of each master.
      x-role: viewer
      x-cluster-call: {name: MASTERS}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/MasterPage"}}}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/NodePage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/users:
    get:
      operationId: listUsers
      summary: Players, attached or detached.
      x-role: viewer
      x-table: users
      x-hidden-from-viewer: [name]
      parameters: *query
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/UserPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/instances:
    get:
      operationId: listInstances
      summary: Starting and running game instances.
      x-role: viewer
      x-table: instances
      x-hidden-from-viewer: [code]
      parameters: *query
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/InstancePage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/parties:
    get:
      operationId: listParties
      summary: Parties, with their leaders and sizes.
      x-role: viewer
      x-table: parties
      x-hidden-from-viewer: [code]
      parameters: *query
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/PartyPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/party-users:
    get:
      operationId: listPartyUsers
      summary: The members of parties. The id is that of the user.
      x-role: viewer
      x-table: party-users
      parameters: *query
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/PartyUserPage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/CrashPage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Crash"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/mailboxes:
    get:
      operationId: listMailboxes
      summary: Messages of the master that users have not acknowledged yet.
      x-role: viewer
      x-table: mailboxes
      parameters: *query
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/MailboxPage"}}}
        default: {$ref: "#/components/responses/Problem"}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/RowPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/operations:
    get:
      operationId: listOperations
      summary: Running and ended operations.
      x-role: viewer
      x-table: operations
      x-hidden-from-viewer: [by, reason, parameters, cancelled-by, key]
      parameters: *query
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/OperationPage"}}}
        default: {$ref: "#/components/responses/Problem"}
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
        deploy: [share, crashes, replaces, force]
        rollback: [force]
      x-option-roles: {force: admin, now: admin, deploy.force: deployer, rollback.force: operator|deployer}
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
                expectTerm: {type: integer, format: int64, minimum: 0, description: Refuse if another term has begun.}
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
                force:
                  type: boolean
                  description: Drain the node even if no other one can take new players. Deploy or roll back even if
                    that loses data or breaks clients.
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
              roll: {value: {kind: roll, target: all, build: 0.6.0}}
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
              finalize: {value: {kind: finalize, target: 0.6.0}}
              deploy: {value: {kind: deploy, target: 3k8f0d2m7q1x, share: 10}}
              rollback: {value: {kind: rollback}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}
        "202":
          description: The operation runs.
          content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/operations/{operationId}/cancel:
    post:
      operationId: cancelOperation
      summary: Requests the end of an operation.
      x-role: operator
      parameters:
        - {$ref: "#/components/parameters/operationId"}
        - {$ref: "#/components/parameters/key"}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/tokens:
    get:
      operationId: listTokens
      summary: All tokens, without their secrets.
      x-role: admin
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/TokenPage"}}}
        default: {$ref: "#/components/responses/Problem"}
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
        "201":
          description: Created.
          content: {application/json: {schema: {$ref: "#/components/schemas/Token"}}}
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
          schema: {type: integer, format: int64, minimum: 1}
          example: 1
        - {$ref: "#/components/parameters/key"}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Token"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/join-tokens:
    post:
      operationId: createJoinToken
      summary: Creates a token with which one machine joins a region as a front node. Only this reply contains it.
      description: |
        `./muster join TOKEN` exchanges the token for the secrets of the cluster, at a port of this admin process in the
        private network. The token ends with that process.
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
              required: [region]
              properties:
                region: {type: string, pattern: "^[A-Za-z0-9_.-]{1,32}$"}
                expiresMinutes: {type: integer, minimum: 1, maximum: 1440, default: 15}
                reason: {type: string, maxLength: 160, pattern: "^[^\\x00-\\x1f]*$"}
            examples:
              region: {value: {region: us-east}}
      responses:
        "201":
          description: Created.
          content: {application/json: {schema: {$ref: "#/components/schemas/JoinToken"}}}
        default: {$ref: "#/components/responses/Problem"}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/OperationPage"}}}
        default: {$ref: "#/components/responses/Problem"}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/SettingPage"}}}
        default: {$ref: "#/components/responses/Problem"}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Preconditions"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/monitor:
    get:
      operationId: getMonitor
      summary: All processes with their states, the present rates, alerts and the latest operations.
      x-role: viewer
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Monitor"}}}
        default: {$ref: "#/components/responses/Problem"}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/RateHistory"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/timeline:
    get:
      operationId: listTimeline
      summary: Elections, faults, alerts, new builds and snapshots that the admin process has seen, newest first.
      x-role: viewer
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/TimelineEventPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/processes:
    get:
      operationId: listProcesses
      summary: The name, kind and id of each master, and of each node in admin.hostsFile.
      x-role: viewer
      x-cluster-call: {name: PROCESSES}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/ProcessPage"}}}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Counters"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/games:
    get:
      operationId: listGames
      summary: The game types that the game nodes in admin.hostsFile run.
      x-role: viewer
      x-cluster-call: {name: GAMES}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/GamePage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/engine-servers:
    get:
      operationId: listEngineServers
      summary: The engine servers of all game nodes.
      x-role: viewer
      x-cluster-call: {name: ENGINE_SERVERS}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/EngineServerPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/engine-servers/{server}:
    get:
      operationId: getEngineServer
      summary: An engine server with its last output. Each node also keeps the last 32 that have ended.
      x-role: operator
      x-cluster-call: {name: ENGINE_SERVER}
      parameters:
        - name: server
          in: path
          required: true
          description: The name of the server.
          schema: {type: string, maxLength: 64}
          example: duel-1-7
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/EngineServer"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/snapshots:
    get:
      operationId: listSnapshots
      summary: The newest snapshot of each master that replies.
      x-role: viewer
      x-cluster-call: {name: SNAPSHOTS}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/SnapshotPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/upgrade:
    get:
      operationId: getUpgrade
      summary: The feature level of the cluster, and the release and the version of each process.
      x-role: viewer
      x-cluster-call: {name: UPGRADE}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Upgrade"}}}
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
          example: 0.6.0
        - name: withoutBackup
          in: query
          description: As for the operation.
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Upgrade"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/KeysRevoked"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/KeysRevoked"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/areas:
    get:
      operationId: listAreas
      summary: The areas that players enter by name. The table layers has their instances.
      x-role: viewer
      x-table: areas
      parameters: *query
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/AreaPage"}}}
        default: {$ref: "#/components/responses/Problem"}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/AreaChange"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/AreaChange"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/versions:
    get:
      operationId: listVersions
      summary: The versions of the games with their instances, players and crashes, newest first.
      x-role: viewer
      x-cluster-call: {name: VERSIONS}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/VersionPage"}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: uploadVersion
      summary: Stores the jar of a version, and returns its name for the operation deploy.
      description: The body is the jar, of up to 128 MiB. A version that is not deployed within ten minutes is deleted.
      x-role: deployer
      requestBody:
        required: true
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Upload"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/versions/page:
    post:
      operationId: uploadPageParts
      summary: Stores parts of the files of a large page, and returns how far each file has come.
      description: >-
        The body has up to 3 MiB of parts. A part has the 32 bytes of the file's SHA-256, three big-endian integers of
        32 bits, and then its bytes. The integers are the length of the file, the offset of the part, and the number of
        its bytes. A part without bytes only asks. Files that no version names within an hour are deleted.
      x-role: deployer
      requestBody:
        required: true
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/StoredParts"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/versions/changes:
    get:
      operationId: listVersionChanges
      summary: The changes by which a deployment or a rollback would lose data or break clients.
      x-role: operator|deployer
      x-cluster-call: {name: VERSION_CHANGES}
      parameters:
        - name: version
          in: query
          description: An uploaded version. Without it the changes are those of a rollback.
          schema: {type: string, maxLength: 12}
        - name: share
          in: query
          description: As for the operation deploy.
          schema: {type: integer, minimum: 1, maximum: 100}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/VersionChanges"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/versions/records/{collection}:
    get:
      operationId: listSavedRecords
      summary: The records with which the current version reads a collection.
      x-role: operator
      x-cluster-call: {name: SAVED_RECORDS}
      parameters:
        - name: collection
          in: path
          required: true
          description: The name of the collection.
          schema: {type: string, maxLength: 12}
          example: daily
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/SavedRecords"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/versions/files/{file}:
    get:
      operationId: getVersionFile
      summary: The jar of a version as NAME.jar, or what its clients may read as NAME.zip.
      description: >-
        The jar has the files of a large page too, so that another cluster can deploy it. With the header
        "Accept: application/vnd.muster.bundle+zip" the jar only lists these files.
      x-role: deployer
      parameters:
        - name: file
          in: path
          required: true
          description: The name of the file.
          schema: {type: string, maxLength: 16}
          example: 3k8f0d2m7q1x.jar
      responses:
        "200":
          description: The file.
          content: {application/zip: {schema: {type: string, format: binary}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/versions/checks/{version}:
    post:
      operationId: beginCheck
      summary: Begins to try an uploaded version on the newest games and calls in admin.dataDir, and on documents.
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/VersionCheck"}}}
        default: {$ref: "#/components/responses/Problem"}
    get:
      operationId: getCheck
      summary: The state of the latest check, and its findings when it is done.
      x-role: deployer
      parameters: *version
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/VersionCheck"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/backups:
    get:
      operationId: listBackups
      summary: The backups in admin.backupDir, oldest first.
      x-role: operator
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/BackupPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/queues:
    get:
      operationId: listQueues
      summary: Each queue on each match node, with its ranges and waiting times.
      x-role: viewer
      x-cluster-call: {name: QUEUES}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/QueuePage"}}}
        default: {$ref: "#/components/responses/Problem"}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/TicketPage"}}}
        default: {$ref: "#/components/responses/Problem"}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/MatchExplanation"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/users/{id}/messages:
    get:
      operationId: getUserMessages
      summary: The latest messages of a user, from the captures in admin.dataDir.
      x-role: operator
      parameters:
        - {$ref: "#/components/parameters/id"}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Messages"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/instances/{id}/messages:
    get:
      operationId: getInstanceMessages
      summary: The latest entries in the journal of an instance, and the state of a typed game, from admin.dataDir.
      x-role: operator
      parameters:
        - {$ref: "#/components/parameters/id"}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Messages"}}}
        default: {$ref: "#/components/responses/Problem"}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/InstanceState"}}}
        default: {$ref: "#/components/responses/Problem"}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/InstanceMoves"}}}
        default: {$ref: "#/components/responses/Problem"}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Replay"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts:
    get:
      operationId: listAccounts
      summary: A page of all accounts. With SQLite and PostgreSQL the newest come first.
      x-role: operator
      x-world-call: {name: ACCOUNTS, page: /accounts/list}
      parameters:
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/AccountPage"}}}
        default: {$ref: "#/components/responses/Problem"}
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
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/AccountNamePage"}}}
        default: {$ref: "#/components/responses/Problem"}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/AccountPage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Account"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/DocumentPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/remove-document:
    post:
      operationId: removeDocument
      summary: Removes a document of an account. Unless its collection is public, the request needs its `version`.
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
                version: {type: integer, format: int64, minimum: 1, description: The present version. No game may hold the collection.}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {collection: profile, name: motto, reason: reported}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
                version: {type: integer, format: int64, minimum: 0, description: The present version; 0 for a new document.}
                text: {type: string, maxLength: 65536}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {collection: daily, name: main, version: 0, text: '{"streak":7}'}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/call:
    post:
      operationId: callService
      summary: Calls a method of a service for an account.
      description: |
        The call is applied once for each account and Idempotency-Key, and a repetition gets the first reply. The reply
        has `outcome`: applied with `result`, or refused with `code`. After a problem, repeat the request with its key.
      x-role: operator|backend
      x-world-call: {name: CALL, page: /services/call, audit: CHANGE_ACCOUNT}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/CallResult"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/services/call:
    post:
      operationId: callClusterService
      summary: Calls a method of a service without an account, as callService does.
      x-role: operator|backend
      x-world-call: {name: CLUSTER_CALL, page: /services/call, audit: CHANGE_ACCOUNT}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/CallResult"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/services:
    get:
      operationId: listServices
      summary: The methods of the services, each with its `calls`, its `meanMs`, and its `results` by code.
      x-role: viewer
      x-world-call: {name: SERVICES, page: /services/list}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/MethodPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/services/owner:
    get:
      operationId: getSharedOwner
      summary: The balances and documents of a shared owner, and at most 100 of its tasks.
      x-role: operator
      x-world-call: {name: SHARED_OWNER, page: /services/owner}
      parameters:
        - {name: key, in: query, required: true, description: Such as lot/4711., schema: {type: string, maxLength: 48}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/SharedOwner"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/services/failed-work:
    get:
      operationId: listFailedWork
      summary: At most 100 failed timers, hooks, jobs and sends of all accounts, the oldest first.
      x-role: operator
      x-world-call: {name: FAILED_WORK, page: /services/failed_work}
      parameters:
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/WorkPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/work:
    get:
      operationId: listWork
      summary: At most 100 timers, offers and other tasks of an account.
      x-role: operator
      x-world-call: {name: WORK, page: /accounts/work}
      parameters:
        - {$ref: "#/components/parameters/idOrZero"}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/WorkPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/retry-work:
    post:
      operationId: retryWork
      summary: Tries work again, or applies returned work to its sender. The outcome is done, waiting or absent.
      x-role: operator
      x-world-call: {name: RETRY_WORK, page: /accounts/retry_work, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/idOrZero"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WorkRequest"}
            examples:
              change: {value: {work: 1f3a5c7e9b2d40, reason: ticket 815}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/accounts/{id}/cancel-work:
    post:
      operationId: cancelWork
      summary: Drops work for good, or refunds an offer. The outcome is cancelled or absent.
      x-role: operator
      x-world-call: {name: CANCEL_WORK, page: /accounts/cancel_work, audit: CHANGE_ACCOUNT}
      parameters:
        - {$ref: "#/components/parameters/idOrZero"}
        - {$ref: "#/components/parameters/key"}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/WorkRequest"}
            examples:
              change: {value: {work: 1f3a5c7e9b2d40, reason: ticket 815}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/FriendPage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/LedgerEntryPage"}}}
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
                  additionalProperties: {type: integer, format: int64, minimum: -9007199254740991, maximum: 9007199254740991}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              grant: {value: {assets: {coins: 500, sword: 1}, reason: order 4711}}
              take: {value: {assets: {coins: -500}, reason: refund of order 4711}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Grant"}}}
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
                untilMs: {type: integer, format: int64, minimum: 1, description: The end in epoch milliseconds. By default none.}
            examples:
              ban: {value: {reason: cheating}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
            schema: {$ref: "#/components/schemas/ReasonRequest"}
            examples:
              reason: {value: {reason: ticket 815}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
                keepCredentials: {type: boolean, description: "True to leave all credentials linked."}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              reason: {value: {reason: ticket 815}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/PasswordReset"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
                credentialId: {type: integer, format: int64, minimum: 1, description: From the credentials of the account.}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              device: {value: {credentialId: 4711, reason: stolen phone}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/AccountExport"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/leaderboards:
    get:
      operationId: listLeaderboards
      summary: All leaderboards, each with the season that runs.
      x-role: viewer
      x-world-call: {name: LEADERBOARD_LIST, page: /leaderboard/list}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/LeaderboardPage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Leaderboard"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Scores"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/SeasonPage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/LeaderboardChange"}}}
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
                id: {type: integer, format: int64, minimum: 1, maximum: 9007199254740991, description: The account.}
                value: {type: integer, format: int64, minimum: -9007199254740991, maximum: 9007199254740991}
                subValue: {type: integer, minimum: -2147483648, maximum: 2147483647}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              score: {value: {id: 1, value: 100}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/LeaderboardChange"}}}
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
                id: {type: integer, format: int64, minimum: 1, maximum: 9007199254740991, description: The account.}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              strike: {value: {id: 1, reason: cheat}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/LeaderboardChange"}}}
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
            schema: {$ref: "#/components/schemas/ReasonRequest"}
            examples:
              close: {value: {reason: event is over}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/LeaderboardChange"}}}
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
            schema: {$ref: "#/components/schemas/ReasonRequest"}
            examples:
              delete: {value: {reason: not used}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/LeaderboardChange"}}}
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
                untilMs: {type: integer, format: int64, minimum: 1, description: The end in epoch milliseconds. By default none.}
                channel: {type: string, maxLength: 256, description: "Such as lobby or guild:7. By default all."}
            examples:
              muteAccount: {value: {reason: insults, channel: lobby}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Unmute"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/MessageChange"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/MessageChange"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/MutePage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/ReportPage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/assets:
    get:
      operationId: listAssets
      summary: The assets that games and operators have defined, and whether each is tradable.
      x-role: operator
      x-world-call: {name: ASSET_LIST, page: /assets/list}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Assets"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/assets/define:
    post:
      operationId: putAsset
      summary: Decides if players may move an asset  through a guild.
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Asset"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/GuildPage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Guild"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/GuildChangePage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
            schema: {$ref: "#/components/schemas/ReasonRequest"}
            examples:
              change: {value: {reason: reported}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/DocumentPage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
            schema: {$ref: "#/components/schemas/ReasonRequest"}
            examples:
              change: {value: {reason: reported}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
                accountId: {type: integer, format: int64, minimum: 1}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {accountId: 1, reason: reported}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
                accountId: {type: integer, format: int64, minimum: 1}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              change: {value: {accountId: 1, reason: reported}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/ChatMessagePage"}}}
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
                number: {type: integer, format: int64, minimum: 1}
                reason: {$ref: "#/components/schemas/Reason"}
            examples:
              remove: {value: {channel: lobby, number: 42, reason: insult}}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/MessageChange"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/store:
    get:
      operationId: getStore
      summary: Shards, statistics and slow operations of the store, and the spool of each game node.
      x-role: viewer
      x-world-call: {name: STATUS, page: /store/status}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Store"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/event-stream:
    get:
      operationId: getEventStream
      summary: The sinks of the event stream, the events that wait for each, and the world node that ships them.
      x-role: viewer
      x-world-call: {name: EVENTS, page: /events/status}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/EventStream"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/store/audit:
    get:
      operationId: auditLedger
      summary: Compares every balance with the ledger. It reads the whole ledger.
      x-role: operator
      x-world-call: {name: AUDIT, page: /store/audit}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/LedgerAudit"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/OwedGrantPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/store/parked:
    get:
      operationId: listParkedOwners
      summary: Accounts whose writes wait in a spool, because the store has refused the first one for good.
      x-role: operator
      x-world-call: {name: PARKED}
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/ParkedOwnerPage"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}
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
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}
        "202":
          description: The operation runs.
          content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/session:
    get:
      operationId: getCaller
      summary: The name and the role of the caller.
      x-role: viewer
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Caller"}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: beginSession
      summary: Exchanges a token for a browser session, which needs the cookie and the header X-Muster-Console.
      x-role: viewer
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Caller"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/session/end:
    post:
      operationId: endSession
      summary: Ends the session of the cookie.
      x-role: viewer
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Caller"}}}
        default: {$ref: "#/components/responses/Problem"}
  /v1/openapi.json:
    get:
      operationId: getContractAsJson
      summary: This document as JSON.
      x-role: viewer
      responses:
        "200":
          description: The result.
          content: {application/json: {schema: {$ref: "#/components/schemas/Contract"}}}
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
  parameters:
    id:
      name: id
      in: path
      required: true
      schema: {type: string, pattern: "^[1-9][0-9]{0,17}$"}
      example: "1"
    idOrZero:
      name: id
      in: path
      required: true
      description: An account, or 0 for the account of jobs.
      schema: {type: string, pattern: "^(0|[1-9][0-9]{0,17})$"}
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
    ReasonRequest:
      type: object
      additionalProperties: false
      properties:
        reason: {$ref: "#/components/schemas/Reason"}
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
    Page:
      type: object
      description: A part of a list. Only the tables of the masters have `position` and `replica`.
      properties:
        position: {type: integer, format: int64, description: The log position at which the page is valid.}
        replica: {type: string, description: The master that replied.}
        explanation: {type: string, description: "The plan of the query, if it was requested."}
        next: {type: string, description: Pass it as `after` for the next page. The last page has none.}
    Cluster:
      type: object
      description: The totals of a cluster. Without a leader, only the numbers of the masters are known.
      required: [masters, mastersUp, failureTolerance]
      properties:
        leader: {type: [string, "null"]}
        term: {type: integer, format: int64}
        position: {type: integer, format: int64}
        nodes: {type: integer, format: int64}
        users: {type: integer, format: int64}
        instances: {type: integer, format: int64}
        fillingTables: {type: array, items: {$ref: "#/components/schemas/FillingTable"}}
        masters: {type: integer, format: int64}
        mastersUp: {type: integer, format: int64}
        failureTolerance: {type: integer, format: int64}
    FillingTable:
      type: object
      description: A table near its limit.
      required: [table]
      properties:
        table: {type: string}
        records: {type: integer, format: int64}
        limit: {type: integer, format: int64}
        setting: {type: string}
    Master:
      type: object
      description: A replica of the master.
      required: [name, role]
      properties:
        name: {type: string}
        role: {type: string}
        term: {type: integer, format: int64}
        position: {type: integer, format: int64}
        lagBytes: {type: integer, format: int64}
    Node:
      type: object
      description: A node that has registered.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        kind: {type: string}
        build: {type: string}
        up: {type: boolean}
        load: {type: integer, format: int64}
        level: {type: integer, format: int64}
        draining: {type: boolean}
        suspended: {type: boolean}
        capacity: {type: integer, format: int64}
        tcpPort: {type: integer, format: int64}
        webSocketPort: {type: integer, format: int64}
        eventEndpoint: {type: string}
        playEndpoint: {type: string}
        playerHost: {type: string}
        webSocketUrl: {type: string}
    User:
      type: object
      description: A player who is logged in.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        name: {type: string}
        node: {type: integer, format: int64}
        instance: {type: integer, format: int64}
        seat: {type: integer, format: int64}
        state: {type: string}
        awayMs: {type: integer, format: int64}
        account: {type: integer, format: int64}
    Instance:
      type: object
      description: A game that starts or runs. Attributes are numbers or words.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        ageMs: {type: integer, format: int64}
        node: {type: integer, format: int64}
        type: {type: string}
        state: {type: string}
        seatsTaken: {type: integer, format: int64}
        seatsMax: {type: integer, format: int64}
        seatsFree: {type: integer, format: int64}
        spectators: {type: integer, format: int64}
        listed: {type: boolean}
        locked: {type: boolean}
        over: {type: boolean}
        code: {type: string}
        version: {type: string}
        label: {type: string}
        attributes: {type: object, additionalProperties: true}
        tags: {type: array, items: {type: string}}
    Party:
      type: object
      description: Players who play together.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        leader: {type: integer, format: int64}
        sizeMax: {type: integer, format: int64}
        needsReady: {type: boolean}
        revision: {type: integer, format: int64}
        queue: {type: string}
        code: {type: string}
        members: {type: integer, format: int64}
    PartyUser:
      type: object
      description: A user with a party or an invitation.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        party: {type: integer, format: int64}
        ready: {type: boolean}
        away: {type: boolean}
    Crash:
      type: object
      description: An instance or a call that has crashed. Only getCrash has `stackTrace` and `replay`.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        game: {type: string}
        node: {type: integer, format: int64}
        kind: {type: string}
        tick: {type: integer, format: int64}
        timeMs: {type: integer, format: int64}
        ageMs: {type: integer, format: int64}
        exception: {type: string}
        capture: {type: string}
        jars: {type: string}
        stackTrace: {type: string}
        replay: {type: string}
    EngineServer:
      type: object
      description: A process of an engine. Only getEngineServer fills `output`.
      required: [name]
      properties:
        name: {type: string}
        game: {type: string}
        version: {type: string}
        state: {type: string, description: "starting, ready, reserved, allocated, stopping, unhealthy or ended"}
        node: {type: integer, format: int64}
        port: {type: integer}
        pid: {type: integer, format: int64}
        instance: {type: integer, format: int64}
        players: {type: integer}
        memoryBytes: {type: integer, format: int64}
        startedMs: {type: integer, format: int64}
        failure: {type: string}
        output: {type: array, items: {type: string}}
    Mailbox:
      type: object
      description: A message that waits for a user.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        user: {type: integer, format: int64}
        eventSeq: {type: integer, format: int64}
        requestSeq: {type: integer, format: int64}
        topic: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
    Operation:
      type: object
      description: A change of the cluster, and its entry in the audit.
      required: [id, name, kind, state]
      properties:
        id: {type: integer, format: int64}
        name: {type: string}
        kind: {type: string}
        target: {type: string}
        state: {type: string}
        code: {type: string}
        leader: {type: string}
        beganMs: {type: integer, format: int64}
        updatedMs: {type: integer, format: int64}
        endedMs: {type: integer, format: int64}
        done: {type: integer, format: int64}
        total: {type: integer, format: int64}
        partOf: {type: integer, format: int64}
        blockedBy: {type: integer, format: int64}
        cancelled: {type: boolean}
        moved: {type: integer, format: int64}
        away: {type: integer, format: int64}
        lost: {type: integer, format: int64}
        awayMaxMs: {type: integer, format: int64}
        position: {type: integer, format: int64}
        phase: {type: string}
        parameters: {type: string}
        by: {type: string}
        cancelledBy: {type: string}
        reason: {type: string}
        key: {type: integer, format: int64}
        warnings: {type: array, items: {type: string}, description: Only in the reply that begins a change of version.}
        gamesEnded: {type: integer, format: int64}
        gamesFinished: {type: integer, format: int64}
        gamesMoved: {type: integer, format: int64}
        restarted: {type: array, items: {type: string}}
        down: {type: array, items: {type: string}}
    Token:
      type: object
      description: A token. Only the reply to its creation has the secret `token`.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        name: {type: string}
        role: {type: string}
        state: {type: string}
        createdBy: {type: string}
        createdMs: {type: integer, format: int64}
        expiresMs: {type: integer, format: int64}
        token: {type: string}
    JoinToken:
      type: object
      description: A token for one join.
      required: [id, token]
      properties:
        id: {type: string, description: Names the token in the audit.}
        region: {type: string}
        expiresMs: {type: integer, format: int64}
        token: {type: string, description: "The argument of `./muster join`, with the address of the cluster."}
        certificateNames:
          type: array
          description: A machine whose session.playerHost matches one of these receives the certificate for players.
          items: {type: string}
    Setting:
      type: object
      description: A setting of the cluster or of a process.
      required: [name]
      properties:
        of: {type: string}
        name: {type: string}
        value: {type: string}
        range: {type: string}
        source: {type: string}
        purpose: {type: string}
    Preconditions:
      type: object
      description: Whether an operation could begin, and otherwise the code of its refusal.
      required: [possible]
      properties:
        possible: {type: boolean}
        code: {type: string}
        detail: {type: string}
        games: {$ref: "#/components/schemas/Forecast"}
    Forecast:
      type: object
      description: The games that cannot move.
      properties:
        ends: {type: integer, format: int64}
        saved: {type: integer, format: int64}
        stays: {type: integer, format: int64}
        sentences: {type: array, items: {type: string}}
    Monitor:
      type: object
      description: The state of the whole cluster at one moment.
      required: [timeMs]
      properties:
        timeMs: {type: integer, format: int64}
        position: {type: integer, format: int64}
        replica: {type: [string, "null"]}
        leader: {type: [string, "null"]}
        term: {type: integer, format: int64}
        failureTolerance: {type: integer, format: int64}
        rates: {$ref: "#/components/schemas/Rates"}
        processes: {type: array, items: {$ref: "#/components/schemas/MonitoredProcess"}}
        operations: {type: array, items: {$ref: "#/components/schemas/Operation"}}
        alerts: {type: array, items: {$ref: "#/components/schemas/Alert"}}
        regions:
          type: array
          description: Missing if no node has a region.
          items: {$ref: "#/components/schemas/Region"}
        facts:
          type: object
          description: A line of text for each topic, such as disk, backups and certificate.
          additionalProperties: {type: string}
        isServer: {type: boolean, description: "True for servers, whose nodes cannot be started or stopped singly."}
    Rates:
      type: object
      description: Counts, rates for each second, and latencies. A value that is not known is null.
      properties:
        players: {type: [number, "null"], format: double}
        away: {type: [number, "null"], format: double}
        instances: {type: [number, "null"], format: double}
        commands: {type: [number, "null"], format: double}
        packetsIn: {type: [number, "null"], format: double}
        packetsOut: {type: [number, "null"], format: double}
        tickLateMs: {type: [number, "null"], format: double}
        p50Ms: {type: [number, "null"], format: double}
        p99Ms: {type: [number, "null"], format: double}
        p999Ms: {type: [number, "null"], format: double}
        maxMs: {type: [number, "null"], format: double}
    RateHistory:
      type: object
      description: One list for each rate, in the order of `timeMs`.
      required: [timeMs]
      properties:
        timeMs: {type: array, items: {type: integer, format: int64}}
        players: {type: array, items: {type: [number, "null"], format: double}}
        away: {type: array, items: {type: [number, "null"], format: double}}
        instances: {type: array, items: {type: [number, "null"], format: double}}
        commands: {type: array, items: {type: [number, "null"], format: double}}
        packetsIn: {type: array, items: {type: [number, "null"], format: double}}
        packetsOut: {type: array, items: {type: [number, "null"], format: double}}
        tickLateMs: {type: array, items: {type: [number, "null"], format: double}}
        p50Ms: {type: array, items: {type: [number, "null"], format: double}}
        p99Ms: {type: array, items: {type: [number, "null"], format: double}}
        p999Ms: {type: array, items: {type: [number, "null"], format: double}}
        maxMs: {type: array, items: {type: [number, "null"], format: double}}
    MonitoredProcess:
      type: object
      description: A process with some of its counters. A node also has its fields of listNodes.
      required: [name]
      properties:
        name: {type: string}
        kind: {type: string}
        build: {type: string}
        state: {type: string}
        status: {type: object, additionalProperties: true}
        id: {type: integer, format: int64}
        up: {type: boolean}
        load: {type: integer, format: int64}
        level: {type: integer, format: int64}
        draining: {type: boolean}
        suspended: {type: boolean}
        capacity: {type: integer, format: int64}
        tcpPort: {type: integer, format: int64}
        webSocketPort: {type: integer, format: int64}
        eventEndpoint: {type: string}
        playEndpoint: {type: string}
        playerHost: {type: string}
        webSocketUrl: {type: string}
        region: {type: string}
        joined: {type: boolean, description: True for a node of a joined machine. No host agent starts or stops it.}
    Region:
      type: object
      description: The processes with one node.region. Those without a region have the empty name.
      required: [name, state]
      properties:
        name: {type: string}
        state: {type: string, description: "up, cut-off or stopped; unknown while no master leads."}
        players: {type: integer, format: int64}
        instances: {type: integer, format: int64}
        roundTripMs: {type: number, format: double, description: To the leader from the worst node; missing if unknown.}
        lossPercent: {type: number, format: double, description: Of the recent probes of the leader; the same.}
        nodes: {type: array, items: {type: string}}
    Alert:
      type: object
      description: A problem that needs an operator.
      properties:
        name: {type: string, description: The name of its rule for Prometheus and of its runbook.}
        target: {type: string}
        isCritical: {type: boolean}
        text: {type: string}
        advice: {type: string}
    TimelineEvent:
      type: object
      description: An event that the admin process has seen.
      required: [kind]
      properties:
        kind: {type: string}
        target: {type: string}
        text: {type: string}
        timeMs: {type: integer, format: int64}
        position: {type: integer, format: int64}
        term: {type: integer, format: int64}
        detail: {type: string}
        waitMs: {type: number, format: double}
    Process:
      type: object
      description: A master, or a node of the hosts file.
      required: [name]
      properties:
        name: {type: string}
        kind: {type: string}
        id: {type: integer, format: int64}
    Game:
      type: object
      description: A game type.
      required: [name]
      properties:
        name: {type: string}
    Snapshot:
      type: object
      description: The newest snapshot of a master.
      required: [name]
      properties:
        name: {type: string}
        position: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
        tookMs: {type: integer, format: int64}
    Upgrade:
      type: object
      description: The feature level and the builds. Only checkUpgrade has `isNeeded`.
      properties:
        featureLevel: {type: integer, format: int64}
        featureLevelMax: {type: integer, format: int64}
        next: {type: string}
        processes: {type: array, items: {$ref: "#/components/schemas/ProcessBuild"}}
        isNeeded: {type: boolean}
    ProcessBuild:
      type: object
      description: The build of a process, and the highest feature level that the build supports.
      required: [process]
      properties:
        process: {type: string}
        release: {type: string}
        version: {type: string}
        supports: {type: integer, format: int64}
    Change:
      type: object
      description: The result of a change. After a repetition of its key, `outcome` is repeated.
      required: [outcome]
      properties:
        outcome: {type: string}
        operation: {type: string}
        id: {type: integer, format: int64}
    KeysRevoked:
      type: object
      description: The result of a revocation.
      required: [outcome]
      properties:
        outcome: {type: string}
        operation: {type: string}
        user: {type: string}
    Area:
      type: object
      description: An area. Parameters are numbers or words.
      properties:
        id: {type: integer, format: int64}
        name: {type: string}
        game: {type: string}
        capacity: {type: integer, format: int64}
        reserve: {type: integer, format: int64}
        policy: {type: string}
        layersMax: {type: integer, format: int64}
        idleMs: {type: integer, format: int64}
        parameters: {type: object, additionalProperties: true}
    AreaChange:
      type: object
      description: The result of a change of an area.
      required: [outcome]
      properties:
        outcome: {type: string}
        operation: {type: string}
        area: {type: string}
        definition: {$ref: "#/components/schemas/Area"}
    Version:
      type: object
      description: A version of the games.
      required: [version]
      properties:
        number: {type: integer, format: int64}
        version: {type: string}
        state: {type: string}
        share: {type: integer, format: int64}
        timeMs: {type: integer, format: int64}
        crashes: {type: integer, format: int64}
        rank: {type: integer, format: int64}
        failedNode: {type: integer, format: int64}
        failure: {type: string}
        instances: {type: integer, format: int64}
        players: {type: integer, format: int64}
        nodes: {type: integer, format: int64}
        loadingNode: {type: integer, format: int64}
        games: {type: array, items: {type: string}}
    Upload:
      type: object
      description: A stored jar.
      required: [version]
      properties:
        version: {type: string}
    StoredParts:
      type: object
      description: The state of the files of an upload.
      required: [offsets]
      properties:
        offsets:
          type: array
          description: For each part, the offset at which its file continues; -1 if the file is stored.
          items: {type: integer}
    VersionCheck:
      type: object
      description: The replay of recorded games with a new version.
      required: [version, state]
      properties:
        version: {type: string}
        state: {type: string}
        phase: {type: string}
        checked: {type: integer, format: int64}
        same: {type: integer, format: int64}
        skipped: {type: array, items: {$ref: "#/components/schemas/Finding"}}
        findings: {type: array, items: {$ref: "#/components/schemas/Finding"}}
        notes: {type: array, items: {$ref: "#/components/schemas/Finding"}}
        leftOut: {type: array, items: {$ref: "#/components/schemas/Finding"}}
        calls: {$ref: "#/components/schemas/ServiceCheck"}
        documents: {$ref: "#/components/schemas/ServiceCheck"}
    ServiceCheck:
      type: object
      description: The replayed calls, or the sample of documents; or the `reason` for which none was checked.
      properties:
        checked: {type: integer, format: int64}
        same: {type: integer, format: int64}
        skipped: {type: integer, format: int64}
        findings: {type: array, items: {$ref: "#/components/schemas/Finding"}}
        reason: {type: string}
    VersionChanges:
      type: object
      description: The findings of a deployment or a rollback, and whether it is refused without `force`.
      required: [needsForce, items]
      properties:
        needsForce: {type: boolean}
        items: {type: array, items: {$ref: "#/components/schemas/VersionChange"}}
    VersionChange:
      type: object
      description: A change with its remedy. Its `harm` is data, clients, outdated or note.
      required: [harm, text]
      properties:
        harm: {type: string}
        needsForce: {type: boolean}
        text: {type: string}
    SavedRecords:
      type: object
      description: A text for each record, in a form that only the command `account set-field` reads.
      required: [items]
      properties:
        items: {type: array, items: {type: string}}
    Finding:
      type: object
      description: An instance that differs, throws or was not replayed; or the `count` of those left out.
      properties:
        instance: {type: integer, format: int64}
        count: {type: integer, format: int64}
        game: {type: string}
        version: {type: [string, "null"]}
        kind: {type: string}
        tick: {type: integer, format: int64}
        call: {type: string}
        text: {type: string}
        field: {type: [string, "null"]}
        was: {type: [string, "null"]}
        now: {type: [string, "null"]}
        exception: {type: string}
        stackTrace: {type: string}
        reason: {type: string}
        note: {type: string}
    Backup:
      type: object
      description: A backup. A damaged backup has only `directory` and `problem`.
      required: [directory]
      properties:
        directory: {type: string}
        problem: {type: string}
        build: {type: string}
        schema: {type: integer, format: int64}
        historyId: {type: string}
        source: {type: string}
        fromPosition: {type: integer, format: int64}
        toPosition: {type: integer, format: int64}
        fromTime: {type: [string, "null"]}
        toTime: {type: [string, "null"]}
        digestPosition: {type: integer, format: int64}
        digest: {type: [string, "null"]}
        digestTime: {type: [string, "null"]}
        bytes: {type: integer, format: int64}
        databases: {type: array, items: {type: string}}
        ratings: {type: array, items: {type: string}}
    Queue:
      type: object
      description: A queue on one match node.
      required: [queue]
      properties:
        queue: {type: string}
        node: {type: string}
        nodeId: {type: integer, format: int64}
        version: {type: integer, format: int64}
        state: {type: string}
        game: {type: string}
        epoch: {type: integer, format: int64}
        isOwner: {type: boolean}
        previousPercent: {type: integer, format: int64}
        ticketsPerSecond: {type: integer, format: int64}
        backfills: {type: integer, format: int64}
        obstacle: {type: string}
        ranges: {type: array, items: {$ref: "#/components/schemas/KeyRange"}}
        previous: {type: array, items: {$ref: "#/components/schemas/KeyRange"}}
        notes: {type: array, items: {type: string}}
        definition: {type: object, additionalProperties: true}
        recentMatches: {type: array, items: {type: integer, format: int64}}
        matches: {type: integer, format: int64}
        playersMatched: {type: integer, format: int64}
        ticketsWaiting: {type: integer, format: int64}
        playersWaiting: {type: integer, format: int64}
        waitP50Ms: {type: integer, format: int64}
        waitP95Ms: {type: integer, format: int64}
        waitP99Ms: {type: integer, format: int64}
        quality: {type: number, format: double}
        expectedWaitErrorP50Ms: {type: integer, format: int64}
        expectedWaitErrorP95Ms: {type: integer, format: int64}
        searches: {type: integer, format: int64}
        bands: {type: array, items: {$ref: "#/components/schemas/Band"}}
    KeyRange:
      type: object
      description: The keys of a queue that one match node serves.
      properties:
        from: {type: string}
        to: {type: string}
        nodeId: {type: integer, format: int64}
        node: {type: string}
    Band:
      type: object
      description: The statistics of a part of the keys.
      properties:
        from: {type: string}
        ticketsMatched: {type: integer, format: int64}
        ticketsWaiting: {type: integer, format: int64}
        playersWaiting: {type: integer, format: int64}
        waitP50Ms: {type: integer, format: int64}
        waitP95Ms: {type: integer, format: int64}
        waitP99Ms: {type: integer, format: int64}
        quality: {type: number, format: double}
    Ticket:
      type: object
      description: A waiting player.
      required: [userId]
      properties:
        queue: {type: string}
        userId: {type: integer, format: int64}
        state: {type: string}
        waitedMs: {type: integer, format: int64}
        party: {type: string}
        key: {type: string}
        attributes: {type: string}
        node: {type: string}
        name: {type: string}
    MatchExplanation:
      type: object
      description: Each explanation is a list of lines.
      required: [explanations]
      properties:
        explanations: {type: array, items: {type: array, items: {type: string}}}
    Messages:
      type: object
      description: The latest messages. A typed game adds `state` and `moves`.
      properties:
        sinceMs: {type: integer, format: int64}
        events: {type: array, items: {$ref: "#/components/schemas/Message"}}
        packets: {type: array, items: {$ref: "#/components/schemas/Message"}}
        moves: {type: array, items: {$ref: "#/components/schemas/Message"}}
        state: {description: Any JSON value.}
    Message:
      type: object
      description: A captured message, with the fields that the protocol gives it.
      properties:
        timeMs: {type: integer, format: int64}
        position: {type: integer, format: int64}
        node: {type: integer, format: int64}
        peer: {type: integer, format: int64}
        way: {type: string}
        message: {type: object, additionalProperties: true}
    InstanceState:
      type: object
      description: An instance after a tick.
      required: [instance]
      properties:
        instance: {type: integer, format: int64}
        gameType: {type: string}
        version: {type: [string, "null"]}
        firstTick: {type: integer, format: int64}
        lastTick: {type: integer, format: int64}
        notes: {type: array, items: {type: string}}
        difference: {type: string}
        tick: {type: integer, format: int64}
        seats: {type: array, items: {$ref: "#/components/schemas/Seat"}}
        exception: {type: string}
        state: {type: array, items: {$ref: "#/components/schemas/StateNode"}}
    Seat:
      type: object
      description: A seat and its player.
      required: [seat]
      properties:
        seat: {type: integer, format: int64}
        player: {type: [string, "null"]}
    StateNode:
      type: object
      description: A value or a branch of the state.
      required: [name]
      properties:
        name: {type: string}
        value: {type: string}
        path: {type: string}
        size: {type: integer, format: int64}
        children: {type: array, items: {$ref: "#/components/schemas/StateNode"}}
    InstanceMoves:
      type: object
      description: A page of the moves of an instance.
      required: [instance, items]
      properties:
        instance: {type: integer, format: int64}
        gameType: {type: string}
        version: {type: [string, "null"]}
        firstTick: {type: integer, format: int64}
        lastTick: {type: integer, format: int64}
        notes: {type: array, items: {type: string}}
        difference: {type: string}
        from: {type: integer, format: int64}
        items: {type: array, items: {$ref: "#/components/schemas/Move"}}
        next: {type: integer, format: int64}
    Move:
      type: object
      description: A call of a game, and its effects.
      required: [tick]
      properties:
        tick: {type: integer, format: int64}
        kind: {type: string}
        name: {type: string}
        seat: {type: integer, format: int64}
        player: {type: [string, "null"]}
        call: {type: string}
        effects: {type: array, items: {type: string}}
        crashed: {type: boolean}
    Replay:
      type: object
      description: The state at a position of the log. `rows` are records of the requested table.
      required: [position]
      properties:
        position: {type: integer, format: int64}
        users: {type: integer, format: int64}
        detached: {type: integer, format: int64}
        instances: {type: integer, format: int64}
        digest: {type: string}
        nodes: {type: array, items: {$ref: "#/components/schemas/Node"}}
        rows: {type: array, items: {type: object, additionalProperties: true}}
        entries: {type: array, items: {$ref: "#/components/schemas/LogEntry"}}
        before: {type: integer, format: int64}
        log: {$ref: "#/components/schemas/Log"}
    LogEntry:
      type: object
      description: An entry of the log.
      properties:
        position: {type: integer, format: int64}
        timeMs: {type: integer, format: int64}
        from: {type: string}
        text: {type: string}
    Log:
      type: object
      description: The statistics of a log.
      properties:
        dir: {type: string}
        ending: {type: [string, "null"]}
        first: {type: integer, format: int64}
        last: {type: integer, format: int64}
        beginMs: {type: integer, format: int64}
        intervalMs: {type: integer, format: int64}
        rates: {type: array, items: {$ref: "#/components/schemas/LogMark"}}
        terms: {type: array, items: {$ref: "#/components/schemas/LogMark"}}
        snapshots: {type: array, items: {$ref: "#/components/schemas/LogMark"}}
        gaps: {type: array, items: {$ref: "#/components/schemas/LogMark"}}
    LogMark:
      type: object
      description: A rate, term, snapshot or gap at a position.
      required: [position]
      properties:
        position: {type: integer, format: int64}
        timeMs: {type: integer, format: int64}
        perSecond: {type: number, format: double}
        term: {type: integer, format: int64}
        leader: {type: integer, format: int64}
        lengthMs: {type: integer, format: int64}
    Account:
      type: object
      description: An account. Only getAccount has the fields from `balances` on.
      required: [id, name, state]
      properties:
        id: {type: integer, format: int64}
        name: {type: string}
        state: {type: string}
        createdMs: {type: integer, format: int64}
        lastLoginMs: {type: integer, format: int64}
        banReason: {type: string}
        banUntilMs: {type: integer, format: int64}
        isEmailVerified: {type: boolean}
        credentials: {type: array, items: {$ref: "#/components/schemas/Credential"}}
        balances: {type: array, items: {$ref: "#/components/schemas/Balance"}}
        offered: {type: array, items: {$ref: "#/components/schemas/Balance"}, description: Assets in open offers.}
        ratings: {type: array, items: {$ref: "#/components/schemas/Rating"}}
        storeProblem: {type: string}
        user: {$ref: "#/components/schemas/User"}
        isOnline: {type: [boolean, "null"]}
    AccountName:
      type: object
      description: The name of an account.
      required: [id, name]
      properties:
        id: {type: integer, format: int64}
        name: {type: string}
    Credential:
      type: object
      description: A way to log in.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        kind: {type: string}
        issuer: {type: string}
        subject: {type: string}
        createdMs: {type: integer, format: int64}
    Balance:
      type: object
      description: The amount of an asset.
      required: [asset, amount]
      properties:
        asset: {type: string}
        amount: {type: integer, format: int64}
    Rating:
      type: object
      description: The rating in a queue.
      required: [queue]
      properties:
        queue: {type: string}
        mean: {type: number, format: double}
        deviation: {type: number, format: double}
        volatility: {type: number, format: double}
        games: {type: integer, format: int64}
    Document:
      type: object
      description: A document with `text` if it is UTF-8, and otherwise with `base64`.
      required: [collection, name]
      properties:
        collection: {type: string}
        name: {type: string}
        version: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
        text: {type: string}
        base64: {type: string}
    CallResult:
      type: object
      description: "The result of a method: applied with `result`, or refused with `code`."
      required: [outcome]
      properties:
        outcome: {type: string}
        callId: {type: integer, format: int64}
        isRepeat: {type: boolean}
        result: {description: Any JSON value.}
        code: {type: string}
        detail: {type: string}
        isFinal: {type: boolean, description: False if a repetition with the same key runs the method again.}
    Work:
      type: object
      description: Something that a service has left to do.
      required: [id, accountId, kind, state]
      properties:
        id: {type: string}
        accountId: {type: integer, format: int64}
        owner: {type: string, description: "The key of a shared owner, whose accountId is 0."}
        kind:
          type: string
          description: >-
            timer, offer, send, hook, job, returned, delivery, question, document, visit, request or purchase.
        visited: {type: integer, format: int64, description: The accounts that a visit has reached.}
        name: {type: string, description: "The record, the hook or the method."}
        key: {type: string, description: The name of a timer or the id of an offer.}
        otherId: {type: integer, format: int64, description: The sender or the receiver.}
        value: {type: string, description: The JSON of the record or of the assets.}
        state: {type: string, description: "scheduled, delayed or failed."}
        dueMs: {type: integer, format: int64, description: The next attempt. Returned work has none.}
        attempts: {type: integer, format: int64}
        sinceMs: {type: integer, format: int64, description: The first failure.}
        code: {type: string}
        detail: {type: string}
        callId: {type: integer, format: int64}
    WorkRequest:
      type: object
      additionalProperties: false
      required: [work]
      properties:
        work: {type: string, pattern: "^[0-9a-f]{1,16}$"}
        reason: {$ref: "#/components/schemas/Reason"}
    Method:
      type: object
      description: A method of a service.
      required: [method]
      properties:
        method: {type: string}
        trigger: {type: string}
        schedule: {type: [string, "null"]}
        nodes: {type: integer, format: int64}
        calls: {type: integer, format: int64}
        totalMs: {type: number, format: double}
        meanMs: {type: number, format: double}
        results: {type: object, additionalProperties: {type: integer, format: int64}}
    Friend:
      type: object
      description: Another account.
      required: [id, relation]
      properties:
        id: {type: integer, format: int64}
        relation: {type: string}
    LedgerEntry:
      type: object
      description: A movement of an asset.
      required: [entry]
      properties:
        entry: {type: integer, format: int64}
        timeMs: {type: integer, format: int64}
        asset: {type: string}
        delta: {type: integer, format: int64}
        balance: {type: integer, format: int64}
        counterAccount: {type: string}
        reason: {type: string}
        instanceId: {type: integer, format: int64}
        callId: {type: integer, format: int64}
    Grant:
      type: object
      description: The result of a grant, with the balances of its assets.
      required: [outcome]
      properties:
        outcome: {type: string}
        operation: {type: string}
        id: {type: integer, format: int64}
        balances: {type: array, items: {$ref: "#/components/schemas/Balance"}}
    PasswordReset:
      type: object
      description: The result of a reset. A repetition has no password.
      required: [outcome]
      properties:
        outcome: {type: string}
        operation: {type: string}
        id: {type: integer, format: int64}
        password: {type: string}
    AccountExport:
      type: object
      description: All data of an account.
      properties:
        format: {type: integer, format: int64}
        exportedMs: {type: integer, format: int64}
        account: {$ref: "#/components/schemas/Account"}
        balances: {type: object, additionalProperties: {type: integer, format: int64}}
        documents: {type: array, items: {$ref: "#/components/schemas/Document"}}
        waitingWork: {type: array, items: {$ref: "#/components/schemas/Document"}}
        friends: {type: array, items: {$ref: "#/components/schemas/Friend"}}
        ledger: {type: array, items: {$ref: "#/components/schemas/LedgerEntry"}}
        isLedgerComplete: {type: boolean}
        messages: {type: object, additionalProperties: {type: array, items: {$ref: "#/components/schemas/ChatMessage"}}}
        notices: {type: array, items: {$ref: "#/components/schemas/Notice"}}
        purchases:
          type: array
          description: Each text is the hook PURCHASED or REFUNDED, a space, and the JSON of the purchase.
          items: {$ref: "#/components/schemas/Notice"}
        channelMessages: {type: array, items: {$ref: "#/components/schemas/ChatMessage"}}
        logins: {type: array, items: {$ref: "#/components/schemas/Login"}}
        wrongPasswordsMs: {type: array, items: {type: integer, format: int64}}
        guild: {oneOf: [{$ref: "#/components/schemas/Membership"}, {type: "null"}]}
        guildOffers: {type: array, items: {$ref: "#/components/schemas/GuildOffer"}}
        mutes: {type: array, items: {$ref: "#/components/schemas/Mute"}}
        status: {description: Any JSON value.}
        scores: {type: array, items: {$ref: "#/components/schemas/Score"}}
        owed: {type: array, items: {$ref: "#/components/schemas/OwedGrant"}}
        reportsMade: {type: array, items: {$ref: "#/components/schemas/Report"}}
        reportsReceived: {type: array, items: {$ref: "#/components/schemas/Report"}}
        operation: {type: string}
    Notice:
      type: object
      description: A notice of a service.
      properties:
        timeMs: {type: integer, format: int64}
        text: {type: string}
    Login:
      type: object
      description: A token of a player.
      properties:
        number: {type: integer, format: int64}
        credentialId: {type: integer, format: int64}
        expiresMs: {type: integer, format: int64}
    Membership:
      type: object
      description: The guild of an account.
      properties:
        id: {type: integer, format: int64}
        name: {type: string}
        rank: {type: integer, format: int64}
        rankName: {type: string}
        joinedMs: {type: integer, format: int64}
        messages: {type: array, items: {$ref: "#/components/schemas/ChatMessage"}}
        audit: {type: array, items: {$ref: "#/components/schemas/GuildChange"}}
    GuildOffer:
      type: object
      description: An invitation or an application.
      properties:
        guildId: {type: integer, format: int64}
        kind: {type: string}
        senderId: {type: integer, format: int64}
    Leaderboard:
      type: object
      description: A leaderboard with the season that runs.
      required: [name]
      properties:
        name: {type: string}
        operator: {type: string}
        order: {type: string}
        subOrder: {type: string}
        schedule: {type: string}
        zone: {type: string}
        rewards: {type: string}
        season: {type: integer, format: int64}
        startsMs: {type: integer, format: int64}
        endsMs: {type: integer, format: int64}
        total: {type: integer, format: int64}
        parked: {type: integer, format: int64}
    Season:
      type: object
      description: A closed season.
      required: [season]
      properties:
        season: {type: integer, format: int64}
        startsMs: {type: integer, format: int64}
        endsMs: {type: integer, format: int64}
        total: {type: integer, format: int64}
    Score:
      type: object
      description: An entry of a leaderboard. Only an export has `board` and `season`.
      required: [rank]
      properties:
        rank: {type: integer, format: int64}
        accountId: {type: integer, format: int64}
        name: {type: string}
        value: {type: integer, format: int64}
        subValue: {type: integer, format: int64}
        timeMs: {type: integer, format: int64}
        instanceId: {type: integer, format: int64}
        tick: {type: integer, format: int64}
        sequence: {type: integer, format: int64}
        board: {type: string}
        season: {type: integer, format: int64}
    Scores:
      type: object
      description: A page of a season.
      required: [items]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Score"}}
        season: {type: integer, format: int64}
        startsMs: {type: integer, format: int64}
        endsMs: {type: integer, format: int64}
        total: {type: integer, format: int64}
        next: {type: string}
    LeaderboardChange:
      type: object
      description: The result of a change, with the definition or with the entry.
      required: [outcome]
      properties:
        outcome: {type: string}
        operation: {type: string}
        season: {type: integer, format: int64}
        schedule: {type: string}
        zone: {type: string}
        rewards: {type: string}
        rank: {type: integer, format: int64}
        value: {type: integer, format: int64}
        subValue: {type: integer, format: int64}
        instanceId: {type: integer, format: int64}
        tick: {type: integer, format: int64}
    Mute:
      type: object
      description: A mute. Without a channel it holds everywhere.
      properties:
        id: {type: integer, format: int64}
        account: {type: integer, format: int64}
        channel: {type: string}
        sinceMs: {type: integer, format: int64}
        untilMs: {type: integer, format: int64}
        reason: {type: string}
    Unmute:
      type: object
      description: The result of an unmute.
      required: [outcome]
      properties:
        outcome: {type: string}
        operation: {type: string}
        id: {type: integer, format: int64}
        lifted: {type: integer, format: int64}
    MessageChange:
      type: object
      description: The result of a notification or of a removal.
      required: [outcome]
      properties:
        outcome: {type: string}
        operation: {type: string}
        channel: {type: string}
        number: {type: integer, format: int64}
    Report:
      type: object
      description: A message that a player has reported.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        reportedMs: {type: integer, format: int64}
        reporterId: {type: integer, format: int64}
        accountId: {type: integer, format: int64}
        userId: {type: integer, format: int64}
        channel: {type: string}
        number: {type: integer, format: int64}
        text: {type: string}
        reason: {type: string}
        outcome: {type: [string, "null"]}
    Assets:
      type: object
      description: The defined assets.
      required: [items]
      properties:
        isStrict: {type: boolean, deprecated: true, description: Always true.}
        items: {type: array, items: {$ref: "#/components/schemas/Asset"}}
    Asset:
      type: object
      description: An asset. The reply to a change also has the fields after `tradable`.
      properties:
        asset: {type: string}
        tradable: {type: boolean}
        isStrict: {type: boolean, deprecated: true, description: Always true.}
        outcome: {type: string}
        operation: {type: string}
    Guild:
      type: object
      description: A guild. Only getGuild has the fields from `ranks` on.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        name: {type: string}
        description: {type: string}
        admission: {type: string}
        leaderId: {type: integer, format: int64}
        memberCount: {type: integer, format: int64}
        createdMs: {type: integer, format: int64}
        ranks: {type: array, items: {$ref: "#/components/schemas/GuildRank"}}
        members: {type: array, items: {$ref: "#/components/schemas/GuildMember"}}
        balances: {type: array, items: {$ref: "#/components/schemas/Balance"}}
        storeProblem: {type: string}
    GuildRank:
      type: object
      description: A rank of a guild.
      required: [rank]
      properties:
        rank: {type: integer, format: int64}
        name: {type: string}
        permissions: {type: array, items: {type: string}}
    GuildMember:
      type: object
      description: A member of a guild.
      required: [accountId]
      properties:
        accountId: {type: integer, format: int64}
        rank: {type: integer, format: int64}
        joinedMs: {type: integer, format: int64}
        name: {type: string}
    GuildChange:
      type: object
      description: An entry in the audit of a guild.
      required: [entry]
      properties:
        entry: {type: integer, format: int64}
        timeMs: {type: integer, format: int64}
        position: {type: integer, format: int64}
        action: {type: string}
        actorId: {type: integer, format: int64}
        accountId: {type: integer, format: int64}
        rank: {type: integer, format: int64}
        amount: {type: integer, format: int64}
        text: {type: string}
    ChatMessage:
      type: object
      description: A message of a channel.
      required: [number]
      properties:
        number: {type: integer, format: int64}
        timeMs: {type: integer, format: int64}
        accountId: {type: integer, format: int64}
        userId: {type: integer, format: int64}
        recipientId: {type: integer, format: int64}
        isRemoved: {type: boolean}
        text: {type: string}
        channel: {type: string}
    Store:
      type: object
      description: The state of the store.
      properties:
        slotsToMove: {type: integer, format: int64}
        worldNodes: {type: array, items: {$ref: "#/components/schemas/StoreNode"}}
        shards: {type: array, items: {$ref: "#/components/schemas/Shard"}}
        statistics: {type: array, items: {$ref: "#/components/schemas/StoreStatistic"}}
        slowOperations: {type: array, items: {$ref: "#/components/schemas/SlowOperation"}}
        spools: {type: array, items: {$ref: "#/components/schemas/Spool"}}
    StoreNode:
      type: object
      description: A world node.
      required: [node]
      properties:
        node: {type: string}
        isReplying: {type: boolean}
        queued: {type: integer, format: int64}
        areAccountsAway: {type: boolean}
    Shard:
      type: object
      description: A database of the store, and the nodes that cannot reach it.
      required: [shard]
      properties:
        shard: {type: integer, format: int64}
        url: {type: string}
        slots: {type: integer, format: int64}
        awayOn: {type: array, items: {type: string}}
        problem: {type: [string, "null"]}
    StoreStatistic:
      type: object
      description: One kind of operation of a node on a shard.
      properties:
        node: {type: string}
        shard: {type: integer, format: int64}
        operation: {type: string}
        results: {type: object, additionalProperties: {type: integer, format: int64}}
        waitP50Ms: {type: number, format: double}
        waitP99Ms: {type: number, format: double}
        databaseP50Ms: {type: number, format: double}
        databaseP99Ms: {type: number, format: double}
    SlowOperation:
      type: object
      description: A slow operation of the store.
      properties:
        node: {type: string}
        timeMs: {type: integer, format: int64}
        shard: {type: integer, format: int64}
        operation: {type: string}
        owner: {type: integer, format: int64}
        waitMs: {type: integer, format: int64}
        databaseMs: {type: integer, format: int64}
    Spool:
      type: object
      description: The spool of a game node.
      required: [node]
      properties:
        node: {type: string}
        isReplying: {type: boolean}
        writes: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
        limitBytes: {type: integer, format: int64}
        oldestMs: {type: integer, format: int64}
        parkedOwners: {type: integer, format: int64}
    EventStream:
      type: object
      description: The sinks, and the world node that ships the events.
      properties:
        shipper: {type: [string, "null"]}
        lost: {type: integer, format: int64}
        sinks: {type: array, items: {$ref: "#/components/schemas/Sink"}}
    Sink:
      type: object
      description: A sink of the event stream.
      required: [sink]
      properties:
        sink: {type: string}
        target: {type: string}
        waiting: {type: integer, format: int64}
        waitingBytes: {type: integer, format: int64}
        behindMs: {type: integer, format: int64}
        isFull: {type: boolean}
        delivered: {type: integer, format: int64}
        failures: {type: integer, format: int64}
        problem: {type: [string, "null"]}
    LedgerAudit:
      type: object
      description: The comparison of all balances with the ledger.
      properties:
        owners: {type: integer, format: int64}
        entries: {type: integer, format: int64}
        assets: {type: object, additionalProperties: {$ref: "#/components/schemas/AssetTotals"}}
        mismatches: {type: integer, format: int64}
        examples: {type: array, items: {type: string}}
        isComplete: {type: boolean}
        sound: {type: boolean}
    AssetTotals:
      type: object
      description: The sums of an asset.
      properties:
        minted: {type: integer, format: int64}
        sunk: {type: integer, format: int64}
        held: {type: integer, format: int64}
    OwedGrant:
      type: object
      description: Assets that an account cannot take yet.
      required: [id]
      properties:
        id: {type: integer, format: int64}
        sinceMs: {type: integer, format: int64}
        accountId: {type: integer, format: int64}
        amounts: {type: object, additionalProperties: {type: integer, format: int64}}
        reason: {type: string}
        cause: {type: string}
        callId: {type: integer, format: int64}
    ParkedOwner:
      type: object
      description: An owner whose first write the store has refused.
      required: [owner]
      properties:
        node: {type: string}
        owner: {type: integer, format: int64}
        code: {type: string}
        writes: {type: integer, format: int64}
        sinceMs: {type: integer, format: int64}
        instanceId: {type: integer, format: int64}
        writer: {type: integer, format: int64}
        number: {type: integer, format: int64}
        changes: {type: array, items: {type: string}}
    Caller:
      type: object
      description: The owner of the token or of the session.
      required: [name, role]
      properties:
        name: {type: string}
        role: {type: string}
        drillsAllowed: {type: boolean}
    Row: {type: object, additionalProperties: true, description: "The columns of a record, which depend on its table."}
    Counters: {type: object, additionalProperties: true, description: "The counters and texts of a process by their names."}
    Contract: {type: object, additionalProperties: true, description: "This document."}
    AccountNamePage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/AccountName"}}
    AccountPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Account"}}
    AreaPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Area"}}
    BackupPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Backup"}}
    ChatMessagePage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/ChatMessage"}}
    CrashPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Crash"}}
    DocumentPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Document"}}
    FriendPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Friend"}}
    EngineServerPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/EngineServer"}}
            silentNodes: {type: array, items: {type: string}}
    GamePage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Game"}}
    GuildChangePage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/GuildChange"}}
    GuildPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Guild"}}
    InstancePage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Instance"}}
    LeaderboardPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Leaderboard"}}
    LedgerEntryPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/LedgerEntry"}}
    MailboxPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Mailbox"}}
    MasterPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Master"}}
    MethodPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Method"}}
    MutePage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Mute"}}
    NodePage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Node"}}
    OperationPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Operation"}}
    SharedOwner:
      type: object
      required: [balances, documents, work]
      properties:
        balances: {type: array, items: {$ref: "#/components/schemas/Balance"}}
        documents: {type: array, items: {$ref: "#/components/schemas/Document"}}
        work: {type: array, items: {$ref: "#/components/schemas/Work"}}
    WorkPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Work"}}
    OwedGrantPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/OwedGrant"}}
    ParkedOwnerPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/ParkedOwner"}}
            silentNodes: {type: array, items: {type: string}}
    PartyPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Party"}}
    PartyUserPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/PartyUser"}}
    ProcessPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Process"}}
    QueuePage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Queue"}}
    ReportPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Report"}}
    RowPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Row"}}
    SeasonPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Season"}}
    SettingPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Setting"}}
    SnapshotPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Snapshot"}}
    TicketPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Ticket"}}
            total: {type: integer, format: int64}
    TimelineEventPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/TimelineEvent"}}
    TokenPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Token"}}
    UserPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/User"}}
    VersionPage:
      allOf:
        - {$ref: "#/components/schemas/Page"}
        - required: [items]
          properties:
            items: {type: array, items: {$ref: "#/components/schemas/Version"}}
