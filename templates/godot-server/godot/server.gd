extends Node
## The server of one match. Muster starts it before the match, and gives each player its address and a pass.

const Arena := preload("arena.gd")
const EngineServer := preload("res://addons/muster/engine_server.gd")
## The match begins without a player that is this late, and ends after the second time.
const WAIT_SECONDS := 20.0
const MATCH_SECONDS := 180.0

var _muster := EngineServer.new()
## The player of each peer.
var _players: Dictionary[int, Dictionary] = {}
var _is_over := false

@onready var _arena: Arena = $Arena
@onready var _network: SceneMultiplayer = multiplayer


func _ready() -> void:
	Engine.max_fps = 60
	add_child(_muster)
	var peer := ENetMultiplayerPeer.new()
	if peer.create_server(_muster.port) != OK:
		get_tree().quit(1)
		return
	_network.multiplayer_peer = peer
	_network.server_relay = false
	_network.auth_callback = _check
	_network.peer_connected.connect(_on_connected)
	_network.peer_disconnected.connect(func(id: int) -> void: _arena.seats.erase(id))
	_arena.won.connect(_finish)
	_muster.allocated.connect(_on_allocated)
	_muster.player_left.connect(func(player: Dictionary) -> void: _finish(1 - int(player.seat)))
	await _muster.mark_ready()
	print("Ready on port ", _muster.port)


func _on_allocated(instance: Dictionary) -> void:
	print("Match ", instance["match"], " of the queue ", instance.queue)
	await get_tree().create_timer(WAIT_SECONDS).timeout
	_arena.is_running = not _is_over
	await get_tree().create_timer(MATCH_SECONDS).timeout
	_finish(-1 if _arena.points[0] == _arena.points[1] else 0 if _arena.points[0] > _arena.points[1] else 1)


## Godot holds a peer back until its pass is checked.
func _check(id: int, data: PackedByteArray) -> void:
	var reply := await _muster.check_pass(data.get_string_from_utf8())
	if id not in _network.get_authenticating_peers():
		return
	if reply.error:
		_network.disconnect_peer(id)
		return
	_players[id] = reply.value
	_network.complete_auth(id)


func _on_connected(id: int) -> void:
	var seat := int(_players[id].seat)
	print(_players[id].name, " takes seat ", seat)
	# A player that comes back replaces its old connection.
	var old: Variant = _arena.seats.find_key(seat)
	if old:
		_arena.seats.erase(old)
		_network.disconnect_peer(old)
	_arena.seats[id] = seat
	if _arena.seats.size() == 2 and not _is_over:
		_arena.is_running = true


## [param winner] is a seat, or -1 for a draw.
func _finish(winner: int) -> void:
	if _is_over:
		return
	_is_over = true
	_arena.is_running = false
	var ranks := {}
	for player in _muster.players:
		ranks[player.id] = 1 if winner in [-1, int(player.seat)] else 2
	var reply := await _muster.report_players(ranks)
	print("Result ", ranks, " ", reply.message)
	await _muster.shut_down()
	get_tree().quit()
