extends "driver.gd"
# The verbs of the conversations, on a scripted clock and scripted sockets: client/conversations/run godot

const GAME := "arena"
const FRAME_MS := 10
const FEATURES := """nearer banReason stateAfterGap visitor account restart logout outages join joinOrCreate enter leave
input find watch unwatch ticket cancel accept party share announce config read write balances service notices friends
guild deposit chat say nearest pin locate browse ticketWith"""

var _lines := []
var _sockets: Array[ScriptedSocket] = []
var _now_ms := 1000000
var _seed := 0
var _profile := ""
var _stored: MusterAuth
var _client: MusterClient
var _room: MusterRoom
var _watch: MusterClient.RoomWatch


func execute(words: Array) -> String:
	_lines.clear()
	match words[0]:
		"features":
			return "features " + FEATURES.replace("\n", " ") + "\ndone"
		"start":
			_seed = int(words[1])
			_profile = str(MusterClient._Session.random_id())
			_restart()
		"advance":
			for left in range(int(words[1]), 0, -FRAME_MS):
				_now_ms += mini(left, FRAME_MS)
				_client._session.poll()
		"opened":
			_sockets[int(words[1])].is_open = true
		"closed":
			_sockets[int(words[1])]._fail()
		"receive":
			_sockets[int(words[1])].received.append(words[2].hex_decode())
		"app":
			_act(words[1], " ".join(words.slice(2)))
	_client._session.poll()
	return "\n".join(_lines + ["done"])


# Of a killed game only the closing of its sockets is seen.
func _restart() -> void:
	if _client:
		_client.free()
	_lines.assign(_lines.filter(func(line: String) -> bool: return line.begins_with("close ")))
	_client = MusterClient.new()
	root.add_child(_client)
	_client.urls = ["ws://127.0.0.1:7001/"]
	_client.profile = _profile
	_client.uses_datagrams = false
	_client._session.loop.clock_us = func() -> int: return 1000 * _now_ms
	_client._session.connection.open_socket = _open_socket
	_client._session.connection.nodes.random.seed = _seed
	_show(_client.connected, "connection online")
	_show(_client.closed, "connection ended", "code")
	_show(_client.tickets.ended, "ticket ended", "code")
	_show(_client.rooms.transfer_failed, "seat closed")
	_client.reconnecting.connect(func(cause: MusterError) -> void:
		_see("connection", "full" if cause.code == "CONNECTIONS_FULL" else "lost"))
	_client.rooms.travel_failed.connect(
			func(error: MusterError, id: int) -> void: _see("seat failed", [error.code, id]))
	_client.config_changed.connect(func(data_name: String) -> void: _see("config changed", data_name))
	_client.rooms.outdated.connect(func(...all: Array) -> void: _see("outdated", all[1]))
	_client.tickets.status_changed.connect(_on_status)
	_client.rooms.entered.connect(_on_entered)
	_client.rooms.follow(GAME)


func _act(verb: String, a: String) -> void:
	match verb:
		"visitor", "account":
			_stored = MusterAuth.visitor(a) if verb == "visitor" else MusterAuth.stored()
			_client.log_in(_stored if verb == "visitor" else MusterAuth.named(a, "password"))
		"restart":
			_restart()
			_client.log_in(_stored)
		"logout": _client.log_out()
		"outages": _client.outages_changed.connect(func(all: Dictionary) -> void: _see(verb, all.values().count(true)))
		"join": _report(verb, await _client.rooms.join(GAME, int(a)))
		"joinOrCreate": _report(verb, await _client.rooms.join_or_create(GAME))
		"enter": _report(verb, await _client.rooms.enter(GAME, a))
		"leave": _report(verb, await _room.leave())
		"input": _room.raw_send(a.to_utf8_buffer())
		"find": _report(verb, await _client.rooms.find(GAME), "id")
		"watch":
			_watch = _client.rooms.watch(GAME)
			_show(_watch.changed, "watch ok", "id")
			_show(_watch.ended, "watch refused", "code")
		"unwatch": _watch.close()
		"ticket": _client.tickets.find_match(GAME, [a])
		"ticketWith":
			var latencies := {} if a.ends_with(" none") else {a.get_slice(" ", 1): 5}
			var attributes := {pad = "x".repeat(int(a.get_slice(" ", 0)))}
			_client.tickets.find_match(GAME, ["duel"], {attributes = attributes, latencies = latencies})
		"pin": _client.pinned_region = a
		"locate":
			_see(verb, [_client.region, JSON.stringify(_client.latencies, "", false).remove_chars('{"}').split(",")])
		"browse":
			_watch = _client.rooms.watch(GAME, {region = a})
			_show(_watch.changed, "browse ok", "region")
			_report(verb, await _client.rooms.find(GAME, {region = a}), "region")
		"cancel": _client.tickets.cancel()
		"accept": _client.tickets.answer(true)
		"party": _show(_client.party.changed, verb, "members.name")
		"share":
			var shared := a.to_utf8_buffer()
			_client._session.loop.post(func() -> void: shared.fill(0))
			_report(verb, await _client.request("ShareWithParty", {shared = shared}))
		"announce": _client.rooms.current(script_of('const NAME := "%s"\nconst SHAPE := "%s"' % [GAME, a]))
		"config": _report(verb, await _client.config(GAME, a), "")
		"read": _report(verb, await _client.store.read("notes", a), "bytes")
		"write": _report(verb, await _client.store.write("notes", "diary", "x".repeat(int(a)).to_utf8_buffer()), "")
		"balances":
			_client.store.balances_changed.connect(
					func(all: Dictionary) -> void: _see(verb, JSON.stringify(all).remove_chars('{"}').split(",")))
			_client.store.watch_balances()
		"service": _report(verb, await _client.services.invoke(a), "")
		"notices":
			_show(_client.services.notice_received, "notice", "type")
			_client.services.watch_notices()
		"friends":
			_show(_client.friends.changed, verb, "friends")
			_show(_client.friends.presence_changed, "presence", "account_id,state")
			_client.friends.list()
		"guild":
			_client.guild.membership_changed.connect(func(it: Dictionary) -> void: _see(verb, it.get("guild_id", 0)))
		"deposit": _report(verb, await _client.guild.deposit("coins", int(a)))
		"say": _report(verb, await _client.chat.send({name = "hall"}, a), "")
		"chat":
			var joined := await _client.chat.join(MusterClient.Chat.INBOX if a == "inbox" else {name = a})
			_report(verb, joined)
			if joined.value:
				_show(joined.value.message_received, "chat message", "text")
				_show(joined.value.message_removed, "chat removed")
				_show(joined.value.messages_missed, "chat missed")
				_show(joined.value.ended, "chat ended", "code")


func _on_status(status: Dictionary) -> void:
	if status.state != "REFUSED":
		_see("ticket", status.state)


func _on_entered(room: MusterRoom) -> void:
	_room = room
	_see("seat taken", room.id)
	_show(room.raw_event, "seat output")
	_show(room.closed, "seat closed")
	room.raw_state.connect(func(...all: Array) -> void: _see("seat state", all.slice(0, 2)))


func _show(event: Signal, words: String, path := "") -> void:
	event.connect(func(...all: Array) -> void: _see(words, pick(all.slice(0, 1), path)))


func _report(verb: String, result: MusterResult, path: Variant = null) -> void:
	if result.error:
		_see(verb, "unknown" if result.error.is_outcome_unknown else "refused " + result.error.code)
	else:
		_see(verb + " ok", null if path == null else pick(result, path))


func _see(words: String, value: Variant) -> void:
	_lines.append(text_of(["sees", words, value]))


func _open_socket(url: String) -> ScriptedSocket:
	var socket := ScriptedSocket.new()
	socket.lines = _lines
	socket.id = _sockets.size()
	_sockets.append(socket)
	_lines.append("connect %d %d" % [socket.id, int(url.get_slice(":", 2))])
	return socket


class ScriptedSocket extends "res://addons/muster/connection/socket.gd":
	var lines: Array
	var id: int

	func poll() -> void:
		pass

	func send(message: PackedByteArray) -> void:
		lines.append("send %d %s" % [id, message.hex_encode()])

	func close() -> void:
		lines.append("close %d" % id)
