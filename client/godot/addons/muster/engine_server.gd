class_name MusterEngineServer
extends Node
## The link of a headless server to the game node that has started it. Add it to the tree, open [member port], and call
## [method mark_ready]. It reports the server's health while the main loop runs.
##
## This script needs no other part of the add-on. So with [code]preload[/code] it also works in a project that Godot has
## not imported.

## The server has an instance: id, seats, match, queue, area, code, parameters and data.
signal allocated(instance: Dictionary)
## A player has got a seat, and will connect: id, name, account, seat, team, party and state.
signal player_seated(player: Dictionary)
## A player has lost its seat, and its pass is no longer valid.
signal player_left(player: Dictionary)
## The game node shall stop, so end the match when that suits the players.
signal node_stopping
## The instance is over, as after the last player has left. The process is stopped ten seconds later.
signal ended

const _HEALTH_MS := 1000
const _ATTEMPTS := 3
const _STATE_BYTES_MAX := 1 << 21

## The port for the players; 0 unless a game node has started this process.
var port := OS.get_environment("MUSTER_PORT").to_int()
## Empty until [signal allocated].
var instance := {}
## The players that have or had a seat. The state of each is seated, disconnected or left.
var players: Array[Dictionary] = []

var _address := "127.0.0.1:" + OS.get_environment("AGONES_SDK_HTTP_PORT")
var _watch := WebSocketPeer.new()
var _health_ms := -_HEALTH_MS


## The end of an awaited call.
class Reply:
	## A refusal code such as KEY_FORGED, or empty.
	var error := ""
	## A sentence; after CALL_DECLINED, the code that the method of the service has given.
	var message := ""
	var value: Variant


func _init() -> void:
	process_mode = Node.PROCESS_MODE_ALWAYS
	_watch.inbound_buffer_size = _STATE_BYTES_MAX


func _process(_delta: float) -> void:
	if port != 0 and Time.get_ticks_msec() - _health_ms >= _HEALTH_MS:
		_health_ms = Time.get_ticks_msec()
		_post("/health")
		if _watch.get_ready_state() == WebSocketPeer.STATE_CLOSED:
			_watch.connect_to_url("ws://%s/watch/gameserver" % _address)
	_watch.poll()
	while _watch.get_available_packet_count() > 0:
		_apply(JSON.parse_string(_watch.get_packet().get_string_from_utf8()).result.object_meta.annotations)


## Waits for an instance. During an instance this ends that instance, and the server waits for the next.
func mark_ready() -> Reply:
	return await _post("/ready")


## Gives the player that has a pass, with its guild, ticket, joinData, balances and documents; or KEY_FORGED.
func check_pass(player_pass: String) -> Reply:
	return await _post("/muster/check", {"pass": player_pass.left(64)})


## Frees the seat of a player that has left or is removed. The player gets the text.
func report_leaver(player_id: String, text := "") -> Reply:
	return await _post("/muster/leave", {player = player_id, text = text})


## Reports the result by the ids of the players. Rank 1 is best, and equal ranks are a draw. The first result counts.
func report_players(ranks: Dictionary) -> Reply:
	return await report_teams({}, ranks)


## Reports the result by the numbers of the teams. A player that has quit loses, unless it has a rank of its own.
func report_teams(ranks: Dictionary, player_ranks := {}) -> Reply:
	var teams := {}
	for team: Variant in ranks:
		teams[int(team)] = ranks[team]
	var body := {teams = teams, players = player_ranks}
	if instance:
		body.instance = instance.id
	return await _post("/muster/result", body)


## Calls a method of a service, for the account of a player or without one, and gives its result. All calls of a method
## with the same key in one instance are applied once.
func call_service(method: String, arguments := {}, player_id := "", key := "") -> Reply:
	var body := {method = method, arguments = arguments}
	body.key = key if key else Crypto.new().generate_random_bytes(16).hex_encode()
	if player_id:
		body.player = player_id
	var reply := await _post("/muster/call", body)
	reply.value = null if reply.error else reply.value.result
	return reply


## Changes isLocked, isUnlisted or label of the room. A locked room gets no further players.
func change_room(changes: Dictionary) -> Reply:
	return await _post("/muster/room", changes)


## Ends the instance. The process is stopped a second later.
func shut_down() -> Reply:
	return await _post("/shutdown")


func _apply(annotations: Dictionary) -> void:
	var before := instance
	instance = JSON.parse_string(annotations.get("muster/instance", "{}"))
	var is_new: bool = instance.get("id") != before.get("id")
	var known := {}
	for player in players:
		known[player.id] = not is_new and player.state != "left"
	players.assign(JSON.parse_string(annotations.get("muster/players", "[]")))
	if is_new and instance:
		before = {}
		allocated.emit(instance)
	for player in players:
		player.merge({seat = int(player.seat), team = int(player.team)}, true)
	for player in players:
		if player.state != "left" and not known.get(player.id, false):
			player_seated.emit(player)
		elif player.state == "left" and (is_new or known.get(player.id, true)):
			player_left.emit(player)
	if instance.get("isNodeStopping") and not before.get("isNodeStopping"):
		node_stopping.emit()
	if instance.get("isOver") and not before.get("isOver"):
		ended.emit()


# Each request may be repeated.
func _post(path: String, body := {}) -> Reply:
	var reply := Reply.new()
	reply.error = "CONNECTION_FAILED"
	reply.message = "No game node has started this server, or that node is gone"
	if not is_inside_tree():
		await tree_entered
	var request := HTTPRequest.new()
	add_child(request)
	for attempt in _ATTEMPTS if port != 0 else 0:
		request.request("http://" + _address + path, [], HTTPClient.METHOD_POST, JSON.stringify(body))
		var response: Array = await request.request_completed
		if response[0] == HTTPRequest.RESULT_SUCCESS:
			var json: Dictionary = JSON.parse_string(response[3].get_string_from_utf8())
			var is_ok: bool = response[1] == HTTPClient.RESPONSE_OK
			reply.error = "" if is_ok else json.code
			reply.message = "" if is_ok else json.message
			if is_ok:
				reply.value = json
			if is_ok and json.has("seat"):
				json.merge({seat = int(json.seat), team = int(json.team)}, true)
			break
	request.queue_free()
	return reply
