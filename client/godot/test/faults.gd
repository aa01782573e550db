extends SceneTree
# Runs the case that the argument names, with a seated client and a fake node, and prints what the game has seen.

const BrowserSocket := preload("res://addons/muster/connection/browser_socket.gd")
const Crowd := preload("crowd.gd")
const Driver := preload("driver.gd")
const FakeBrowser := preload("fake_browser.gd")
const FakeNode := preload("fake_node.gd")
const Session := MusterClient._Session
const HANG_S := 120

var _node: FakeNode
var _client: MusterClient
var _room: Crowd
var _login: Dictionary
var _seen := []


func _initialize() -> void:
	create_timer(HANG_S).timeout.connect(quit.bind(1))
	var arguments := OS.get_cmdline_user_args()
	_node = FakeNode.new()
	_client = MusterClient.new()
	root.add_child(_client)
	_client.urls = [_node.url()]
	_client.profile = str(Session.random_id())
	if "browser" in arguments:
		_client._session.connection.open_socket = func(url: String) -> BrowserSocket: return BrowserSocket.new(url)
	_client.rooms.follow(Crowd)
	_client.log_in(MusterAuth.visitor("ada"))
	_login = await _node.welcome("Login")
	_node.send("SeatGranted", {event_seq = 1, game_type = Crowd.NAME})
	_node.send("State", {key = 63, payload = Crowd.SHAPE})
	_node.send("State", {key = 32, payload = Crowd.delta_of(1, 0, {0: [1]})})
	_room = await _client.rooms.entered
	await call(arguments[0])
	print(Driver.text_of(_seen))
	quit()


func cut_message() -> void:
	_node.peer.send(FakeNode.frame_of("Output", {output_seq = 1, payload = "lost"}).slice(0, -1))
	await _returns()


func oversized_message() -> void:
	_node.peer.send("x".repeat(70000).to_utf8_buffer())
	await _returns()


func endless_frame() -> void:
	_node.tcp.put_data([0x82, 127, 255, 255, 255, 255, 255, 255, 255, 255])
	await _returns()


func text_frame() -> void:
	_node.peer.send_text("hello")
	await _returns()


func fragments_and_ping() -> void:
	var frame := FakeNode.frame_of("Output", {output_seq = 1, payload = "whole"})
	_room.raw_event.connect(_seen.append.unbind(1))
	for byte: int in [0x02, 9] + Array(frame.slice(0, 9)) + [0x89, 0, 0x80, frame.size() - 9] + Array(frame.slice(9)):
		_node.tcp.put_data([byte])
		await process_frame
	await _plays()


func malformed_state() -> void:
	_node.send("State", {key = 32, payload = Crowd.delta_of(2, 1, {1: [9.0], 1 << 20: [1]})})
	_seen.append(await _room.decoding_failed)
	await _plays()


func random_bytes() -> void:
	var random := RandomNumberGenerator.new()
	random.seed = 1
	var mirror := MusterRoom._Mirror.new(Crowd)
	mirror.on_state(63, Crowd.SHAPE.replace("10000", "20").to_utf8_buffer())
	for i in 5000:
		var length := random.randi() % (200 if i % 2 else 8)
		var bytes := PackedByteArray(
				range(length).map(func(_at: int) -> int: return random.randi_range(1, 2 + i % 125)))
		var name: String = Session.Tables.NAMES.values()[i % Session.Tables.NAMES.size()]
		Session.Decoder.new(FakeNode.frame_of(name, {}).slice(0, 8) + bytes)
		mirror.on_state(32, Crowd.delta_of(mirror.tick + 1, mirror.tick, {}) + bytes)
		var words := Crowd.SHAPE.split(" ")
		words[random.randi() % words.size()] = words[random.randi() % words.size()]
		mirror.shape.mismatch(MusterRoom._Mirror.Shape.parse(" ".join(words)))
	_seen.append(mirror.tick > 100)


func unknown_refusal() -> void:
	var refuse := func() -> void:
		var leave := await _node.expect("Leave")
		var fields := {request_seq = leave.request_seq, event_seq = 2, sentence = "Not today"}
		var frame := FakeNode.frame_of("Refused", fields)
		frame.encode_u16(32, 9999)
		_node.peer.send(frame)
	refuse.call()
	var error := (await _room.leave()).error
	_seen.append([error, error.message])
	await _plays()


func failing_listener() -> void:
	var fail := func(...all: Array) -> void: all.back().planted_mistake()
	_room.raw_event.connect(fail)
	_room.watch(fail)
	_node.send("Output", {output_seq = 1, payload = "one"})
	_seen.append((await _room.raw_event)[0])
	await _plays()


func kick_with_last_event() -> void:
	_room.raw_event.connect(_seen.append.unbind(1))
	_node.send("Output", {output_seq = 1, payload = "bye"})
	_node.send("Closing", {code = "KICKED", sentence = "Be nice"})
	_node.peer.close(4202)
	_node.tcp.disconnect_from_host()
	var cause: MusterError = await _client.closed
	_seen.append([cause, cause.message])


func freed_client() -> void:
	_wait_everywhere()
	_client.queue_free()
	await process_frame
	await process_frame
	_seen = [_seen.size(), Driver.text_of(_seen).count("!NOT_LOGGED_IN"), _room.is_closed]


func quit_while_waiting() -> void:
	_wait_everywhere()
	# Like an earlier autoload, this node is freed after the client.
	var earlier := Node.new()
	root.add_child(earlier)
	root.remove_child(_client)
	root.add_child(_client)
	_client.closed.connect(earlier.print_tree.unbind(1))
	_room.closed.connect(earlier.print_tree.unbind(2))
	_seen.append("waiting")


func wrong_values() -> void:
	for options: Dictionary in [{seats = 2}, {seats_max = "2"}, {attributes = []}, {attributes = {map = "No word"}}]:
		_seen.append(await _client.rooms.create(Crowd, options))
	_seen.append(await _client.chat.join({channel = "hall"}))
	_seen.append([await _client.account.link(null), await _client.account.confirm(null)])
	_client.close()
	for url: String in ["127.0.0.1", "ws://127.0.0.1:65536/"]:
		_client.urls = [url]
		_seen.append(await _client.log_in(MusterAuth.guest()))


func numbers_of_json() -> void:
	var config: Dictionary = JSON.parse_string('{"seats": 4, "odds": [1, 1.5]}')
	_seen.append(await _client.rooms.create(Crowd, {seats_max = config.odds[1]}))
	_client.rooms.create(Crowd, {seats_max = config.seats})
	_seen.append([(await _node.expect("CreateRoom")).seats_max, MusterClient.Services.Stub._json_of(config.odds)])


func write_during_login() -> void:
	_client.close()
	_client.log_in(MusterAuth.guest())
	_note(_client.services.invoke.bind("shop.buy"))
	await _node.welcome("LoginAccount")
	if _seen.is_empty():
		_seen.append((await _node.expect("CallService")).method)


func names_of_steps() -> void:
	_room._send("moveFar", {dx = 5})
	for name: String in ["moveFar", "move_far"]:
		_seen.append(_room.predict(1, {name: func(x: int, dx: int) -> int: return x + dx}))


func predicted_record() -> void:
	_room._send("moveFar", {dx = 5})
	var step := func(mob: Crowd.MMob, dx: int) -> Crowd.MMob:
		mob.health += dx
		return mob
	_seen.append([_room.predict(_room.state.mobs[0], {move_far = step}), _room.state.mobs[0].health, _room])


func wrong_callables() -> void:
	_room._send("moveFar", {dx = 5})
	_room.predict(1, {mvoe = absi})
	_room.predict(1, {move_far = func(x: int) -> int: return x})
	_room.watch(func(_state: Crowd.MState) -> Array: return []).added.connect(print)
	await _plays()


func event_during_scene_change() -> void:
	change_scene_to_node(Node.new())
	await scene_changed
	var next := Node.new()
	next.ready.connect(func() -> void: _room.raw_event.connect(_seen.append.unbind(1)))
	_room.raw_event.connect(change_scene_to_node.bind(next).unbind(2), CONNECT_ONE_SHOT)
	_node.send("Output", {output_seq = 1, payload = "old"})
	_node.send("Output", {output_seq = 2, payload = "new"})
	await _plays()


func listener_of_each_game() -> void:
	_client.rooms.follow("chess", func(room: MusterRoom) -> void: _seen.append(room.game))
	_client.rooms.follow(Crowd, func(room: Crowd) -> void: _seen.append(room.state.mobs.size()))
	await _plays()
	_node.send("SeatGranted", {event_seq = 2, instance_id = 51, game_type = "chess"})
	await _client.rooms.entered
	await process_frame


func watch_without_listener() -> void:
	var watch := _room.watch(func(state: Crowd.MState) -> Dictionary:
		_seen.append("selected")
		return state.mobs)
	await _plays()
	_node.send("State", {key = 32, payload = Crowd.delta_of(4, 3, {Crowd.STRIDE: [2]})})
	_seen.append((await watch.added)[0])


# This function blocks the frames, so only the timer can poll.
func hidden_tab() -> void:
	var browser := FakeBrowser.new()
	var _timer := MusterClient._BrowserTimer.new(browser, _client._session.poll)
	_room.raw_event.connect(_seen.append.unbind(1))
	_node.send("Output", {output_seq = 1, payload = "hidden"})
	for task in 20:
		OS.delay_msec(10)
		browser.run_task()
	_seen.append(browser.longest_chain)


func request_after_grace_time() -> void:
	_node.send("Closing", {code = "USER_UNKNOWN"})
	_seen.append((await _room.closed)[0])
	_note(_client.rooms.create.bind("chess"))
	await _node.welcome("Login", 8)
	_seen.append((await _node.expect("CreateRoom")).game_type)


func damaged_storage() -> void:
	var login := _client._session.login
	_client.close()
	login._storage.write(login._file + ".json", "{".to_utf8_buffer())
	login._storage.write("guest.secret", [1])
	_seen.append([await _client.log_in(MusterAuth.guest()), login._storage.read("guest.secret").size()])
	_client.log_in(MusterAuth.visitor("ada"))
	_seen.append(await _node.welcome("Login") == _login)


func awaited_token() -> void:
	_client.close()
	_client.log_in(MusterAuth.token(func() -> String:
		await process_frame
		return "late"))
	_seen.append(Driver.pick(await _node.welcome("LoginAccount"), "kind,secret"))


func second_copy() -> void:
	storage_folders()
	var output := []
	OS.execute(ProjectSettings.globalize_path("res://run"), ["faults", "storage_folders"], output)
	_seen.append(output[0].strip_edges())


func storage_folders() -> void:
	for is_debug: bool in [true, false]:
		_seen.append(MusterClient._Storage.new("default", is_debug).folder.get_file())


func _wait_everywhere() -> void:
	var room := _room
	var list := _client.rooms.watch(Crowd)
	# These listeners capture the sources of their signals.
	room.state_changed.connect(func() -> void: print(room))
	list.changed.connect(func(_rooms: Array) -> void: print(list))
	for task: Callable in [
		_client.party.create, _client.store.balances, _client.config.bind(Crowd, "prices"),
		_client.chat.join.bind({name = "a"}), _client.chat.join.bind({name = "b"}),
		_client.tickets.find_match.bind(Crowd, ["duel"]), func() -> MusterError: return await list.ended,
		_room.leave, _client.log_out,
	]:
		_note(task)


func _note(task: Callable) -> void:
	_seen.append(await task.call())


func _returns() -> void:
	_seen.append(await _client.reconnecting)
	await _node.welcome("Resume")
	await _plays()


# Adds "plays" if the seat still sends inputs and gets states.
func _plays() -> void:
	_room.raw_send([1])
	await _node.expect("Input")
	_node.send("State", {key = 32, payload = Crowd.delta_of(3, 1, {3: [5]})})
	await _room.state_changed
	if _room.state.mobs[0].health == 5 and _room.state.mobs[0].x == 0:
		_seen.append("plays")
