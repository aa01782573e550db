extends RefCounted
# The connection to some session node: its sockets, heartbeats and timeouts, and the move to a nearer node.

signal opened
# The listener calls `resume_nearer`.
signal nearer_opened
# The listener takes only the key of this Welcome, with which the player resumes in a nearer region.
signal redirected(welcome: Dictionary)
# The listener may call `approach_nearest`.
signal measured
signal received(message: Decoder)
# The listener calls `reconnect` or `close`.
signal lost(code: String, sentence: String)

const BrowserSocket := preload("browser_socket.gd")
const Decoder := preload("../protocol/decoder.gd")
const Encoder := preload("../protocol/encoder.gd")
const Loop := preload("../session/loop.gd")
const NativeSocket := preload("native_socket.gd")
const Nodes := preload("nodes.gd")
const Socket := preload("socket.gd")
const UdpLink := preload("../datagrams/udp_link.gd")

const WELCOME_MS := 10000
const SILENT_HEARTBEATS_MAX := 3
const DOUBT_MS := 120000
const CLOCK_SAMPLES := 8
# The time to connect to a nearer node, and to wait for its Welcome once the first connection is closed.
const NEARER_MS := 2000
# The messages that concern the connection itself, and so never travel in datagrams.
const UNNUMBERED := ["PlayerHeartbeat", "SessionHeartbeat", "Closing"]

# True from Welcome until the socket is closed.
var is_attached := false
var nodes := Nodes.new()
var round_trip_ms := 0.0
var takes_datagrams := true
var tls: TLSOptions
var udp: UdpLink
var socket: Socket
var open_socket := _open_socket

var _loop: Loop
var _was_opened := false
var _is_region_chosen := false
var _connect_ms := INF
var _silent_ms := INF
var _heartbeat_ms := 0
var _beat_ms := INF
# The round trip and the offset of the node's clock, for the recent heartbeats.
var _clock: Array[Array] = []
# The connection to the node that runs the player's instance, until its Welcome.
var _nearer: Socket
var _nearer_url := ""
var _nearer_until_ms := INF
var _is_nearer_resumed := false
# True if a Resume without a Welcome may be the reason for USER_MOVED.
var _is_unsure := false
# When attempts got no Welcome. A busy node may still apply each, and so close a later connection.
var _abandoned_ms: Array[float] = []


func _init(loop: Loop) -> void:
	_loop = loop


func begin(urls: PackedStringArray) -> void:
	nodes.begin(urls)
	_clock.clear()
	_abandoned_ms.clear()
	_is_unsure = false
	_is_region_chosen = false
	_connect_ms = 0


func server_ms() -> int:
	return int(_loop.now_ms() + _clock.min()[1] if _clock else Time.get_unix_time_from_system() * 1000)


func poll_sockets() -> void:
	for it: RefCounted in [socket, _nearer, udp]:
		if it:
			it.poll()
	_poll_regions()


# Handles one thing that the sockets have brought. Returns false if there is none.
func read_next() -> bool:
	if socket and socket.is_open and not _was_opened:
		_was_opened = true
		write(Encoder.new("CheckIn", {sdk_version = 1}).frame)
		opened.emit()
	elif udp and udp.path.received:
		_receive(Decoder.new(udp.path.received.pop_front()))
	elif socket and socket.received and not _is_region_chosen and _holds_welcome():
		return false
	elif socket and socket.received:
		_read(Decoder.new(socket.received.pop_front()))
	elif _nearer and _nearer.is_open and not _is_nearer_resumed:
		nearer_opened.emit()
	elif _nearer and _nearer.received:
		_read_nearer(Decoder.new(_nearer.received.pop_front()))
	elif _nearer and _nearer.end:
		_give_up_nearer()
	elif socket and socket.end and not _was_opened:
		lost.emit("CONNECTION_FAILED", "Cannot connect to %s. Is the server running, %s?" % [
				nodes.url, "with a trusted certificate" if nodes.url.begins_with("wss:") else "without TLS"])
	elif socket and socket.end:
		_on_closing(socket.end.code, socket.end.message)
	else:
		return udp != null and udp.read_next()
	return true


# Timeouts count up to the last poll of the sockets, so that a long frame of the game is no silence of the node.
func poll_timers(polled_ms: float) -> void:
	if polled_ms >= _silent_ms:
		lost.emit("NONE", "%s sends nothing" % nodes.url)
	elif _nearer and polled_ms >= _nearer_until_ms:
		_give_up_nearer()
	elif socket and udp and udp.path.is_connection_dead:
		_on_loss()
	if _loop.now_ms() >= _connect_ms:
		_connect_ms = INF
		_was_opened = false
		_silent_ms = _loop.now_ms() + WELCOME_MS
		socket = open_socket.call(nodes.url)
	if is_attached and _loop.now_ms() >= _beat_ms:
		_beat_ms = _loop.now_ms() + _heartbeat_ms / 2.0
		send("PlayerHeartbeat", {client_ns = int(_loop.now_ms() * 1e6)})
	_flush_datagrams()


# Sends a frame, also before Welcome.
func write(frame: PackedByteArray) -> void:
	if socket and socket.is_open and not socket.end:
		socket.send(frame)


# Sends a message, or drops it if the player is not attached.
func send(message: String, values: Dictionary) -> void:
	if not is_attached:
		return
	var frame := Encoder.new(message, values).frame
	if udp and message not in UNNUMBERED:
		udp.path.send(frame, message == "Input" or message == "OutputAck")
		# The inputs of a frame share a datagram, which does not wait for the next frame.
		_flush_datagrams.call_deferred()
	else:
		write(frame)
	if message == "Input" and _is_nearer_resumed:
		_nearer.send(frame)


func resume_nearer(frame: PackedByteArray) -> void:
	_nearer.send(frame)
	_is_nearer_resumed = true
	_is_unsure = true
	# Giving up early would now cost the first connection too.
	_nearer_until_ms = _loop.now_ms() + WELCOME_MS


func approach_nearest() -> void:
	if is_attached:
		_approach(nodes.regions.nearer_than(nodes.region))


# A player that has pinned a region is matched only there.
func ticket_latencies() -> Dictionary:
	var all := nodes.regions.latencies(nodes.region, round_trip_ms)
	return {nodes.region: all[nodes.region]} if nodes.region and nodes.region == nodes.regions.pinned else all


func reconnect(code: String) -> void:
	var pause_ms := nodes.choose(code, is_attached)
	if _was_opened and not is_attached:
		_abandoned_ms = _abandoned_ms.slice(-3)
		_abandoned_ms.append(_loop.now_ms())
	close()
	_connect_ms = _loop.now_ms() + pause_ms


func close() -> void:
	if udp:
		udp.path.secure()
	for it: Socket in [socket, _take_nearer()]:
		if it:
			it.close()
	socket = null
	udp = null
	nodes.sender_id = 0
	is_attached = false
	_connect_ms = INF
	_silent_ms = INF


func _open_socket(url: String) -> Socket:
	if OS.has_feature("web"):
		return BrowserSocket.new(url)
	return NativeSocket.new(url, tls)


func _flush_datagrams() -> void:
	if udp:
		udp.path.poll()


func _poll_regions() -> void:
	if nodes.regions.poll(_loop.now_ms(), open_socket):
		measured.emit()


# A login does not wait for the list of nodes, so it may reach any region. Its Welcome stays in the queue during the
# measurement. The player then stays, or resumes in a nearer region. A player with a seat moves later.
func _holds_welcome() -> bool:
	var message := Decoder.new(socket.received[0])
	if message.is_malformed or message.name != "Welcome":
		return false
	var is_seated: bool = message.fields.instance_id != 0
	_is_region_chosen = is_seated or not nodes.regions.is_awaited(_loop.now_ms())
	var url := nodes.regions.nearer_than(nodes.region) if _is_region_chosen and not is_seated else ""
	if url:
		redirected.emit(message.fields)
		close()
		nodes.url = url
		_connect_ms = 0
	return not _is_region_chosen or url != ""


# Only the connection's own messages show that it works.
func _read(message: Decoder) -> void:
	if message.name == "Welcome" and not message.is_malformed:
		is_attached = true
		nodes.on_welcome()
		_heartbeat_ms = message.fields.heartbeat_ms
		_beat_ms = 0
	_silent_ms = _loop.now_ms() + (SILENT_HEARTBEATS_MAX * _heartbeat_ms if is_attached else WELCOME_MS)
	if message.is_malformed or not udp or message.name in UNNUMBERED:
		_receive(message)
	elif message.name == "SessionNumbering":
		udp.path.on_numbering(message.fields.next_seq, message.fields.last_datagram)
	elif udp.path.on_read():
		_receive(message)


func _receive(message: Decoder) -> void:
	var fields := message.fields
	match message.name:
		_ when message.is_malformed:
			lost.emit("FRAME_MALFORMED", "")
		"Closing":
			_on_closing(fields.code, fields.sentence)
		"NearerNode":
			_approach(nodes.listed.find_key(fields.node_id))
		"SessionNodes":
			nodes.on_list(fields)
			_poll_regions()
		"MoveToNode":
			nodes.move = fields
		"DatagramsOffered" when takes_datagrams and not udp and UdpLink.is_usable(fields):
			udp = UdpLink.new(fields, _loop, write)
		"SessionHeartbeat" when fields.client_ns > 0:
			round_trip_ms = maxf(0, _loop.now_ms() - fields.client_ns / 1e6)
			_clock = _clock.slice(1 - CLOCK_SAMPLES)
			_clock.append([round_trip_ms, fields.server_ms + round_trip_ms / 2 - _loop.now_ms()])
		_:
			received.emit(message)


func _on_closing(code: String, sentence: String) -> void:
	if code == "NONE":
		_on_loss()
	elif code == "USER_MOVED" and is_attached and (
			_is_unsure or _abandoned_ms and _abandoned_ms.pop_back() > _loop.now_ms() - DOUBT_MS):
		_is_unsure = false
		_on_loss()
	else:
		lost.emit(code, sentence)


# While the Welcome of a nearer node is on its way, the first connection is not missed.
func _on_loss() -> void:
	if _is_nearer_resumed and socket:
		socket.close()
		socket = null
		_nearer_until_ms = _loop.now_ms() + NEARER_MS
	else:
		lost.emit("NONE", "The connection was lost")


# Resumes on a second connection, and plays on the first until Welcome. A move that fails changes nothing.
func _approach(url: Variant) -> void:
	if url and url != nodes.url and not _nearer:
		_nearer = open_socket.call(url)
		_nearer_url = url
		_nearer_until_ms = _loop.now_ms() + NEARER_MS


func _read_nearer(message: Decoder) -> void:
	if message.is_malformed or message.name in ["Refused", "Closing"]:
		_give_up_nearer()
	elif message.name == "Welcome":
		var nearer := _take_nearer()
		close()
		socket = nearer
		nodes.url = _nearer_url
		_is_unsure = false
		_read(message)


func _give_up_nearer() -> void:
	_take_nearer().close()
	if not socket:
		_on_loss()


func _take_nearer() -> Socket:
	var nearer := _nearer
	_nearer = null
	_is_nearer_resumed = false
	return nearer
