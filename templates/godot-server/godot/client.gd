extends Node
## Logs in, and then plays one match after the other. With `-- --bot` it plays one match by itself, and ends.

const Arena := preload("arena.gd")

var _muster := MusterClient.new()
var _is_bot := "--bot" in OS.get_cmdline_user_args()
var _room: MusterRoom

@onready var _arena: Arena = $Arena
@onready var _network: SceneMultiplayer = multiplayer


func _ready() -> void:
	Engine.max_fps = 60
	add_child(_muster)
	_muster.urls = [ProjectSettings.get_setting_with_override("muster/url")]
	_muster.store.balances_changed.connect(_show_coins)
	var result := await _muster.log_in(MusterAuth.guest("guest-%d" % randi_range(1000, 999999)))
	if not result.error:
		_muster.store.watch_balances()
		# After a restart the player may still have its seat.
		result = await _muster.rooms.current("my-game")
	while not result.error:
		if result.value:
			await _play(result.value)
			if _is_bot:
				get_tree().quit()
				return
		_tell("Waiting for an opponent ...")
		result = await _muster.tickets.find_match("my-game", ["duel"])
	_tell(result.error.message)


func _play(room: MusterRoom) -> void:
	var address := await room.engine_server()
	if address.error:
		_tell(address.error.message)
		return
	var peer := ENetMultiplayerPeer.new()
	peer.create_client(address.value.host, address.value.port)
	var send_pass := func(id: int) -> void:
		_network.send_auth(id, address.value["pass"].to_utf8_buffer())
		_network.complete_auth(id)
	# Godot only authenticates while it has a callback.
	_network.auth_callback = func(_id: int, _data: PackedByteArray) -> void: pass
	_network.peer_authenticating.connect(send_pass)
	_network.multiplayer_peer = peer
	_room = room
	_tell("You are %s. Reach the coin five times with the arrow keys." % ["blue", "red"][room.seat])

	var end: Array = await room.closed
	_room = null
	_network.peer_authenticating.disconnect(send_pass)
	_network.multiplayer_peer = OfflineMultiplayerPeer.new()
	_tell("The match has ended (%s) with %d:%d." % [end[0], _arena.points[room.seat], _arena.points[1 - room.seat]])
	await get_tree().create_timer(3).timeout


func _physics_process(_delta: float) -> void:
	if _room and 1 in _network.get_peers():
		_arena.steer.rpc_id(1, _arena.places[_room.seat].direction_to(_arena.coin) if _is_bot
				else Input.get_vector("ui_left", "ui_right", "ui_up", "ui_down"))


func _show_coins(balances: Dictionary[String, int]) -> void:
	get_window().title = "%s has %d coins" % [_muster.player_name, balances.get("coins", 0)]
	print(get_window().title)


func _tell(text: String) -> void:
	$Notice.text = text
	print(text)
