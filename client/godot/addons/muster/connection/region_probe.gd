extends RefCounted
# Measures the round trip to one region, with heartbeats on a connection that has no login.

const Decoder := preload("../protocol/decoder.gd")
const Encoder := preload("../protocol/encoder.gd")
const Socket := preload("socket.gd")
const SAMPLES := 3
const STEP_MS := 2000

# The least sample so far.
var least_ms := INF

# The next address is tried if a node gives no sample.
var _spare_urls: Array
var _socket: Socket
var _samples := 0
var _is_waiting := false
var _step_ms := 0.0


func _init(urls: Array) -> void:
	_spare_urls = urls


# Returns true once the probe has ended.
func poll(now_ms: float, open_socket: Callable) -> bool:
	if _socket:
		_socket.poll()
		_read(now_ms)
		if _samples < SAMPLES and _socket.is_open and not _socket.end and not _is_waiting:
			_is_waiting = true
			_step_ms = now_ms
			_socket.send(Encoder.new("PlayerHeartbeat", {client_ns = 1}).frame)
		elif _samples == SAMPLES or _socket.end or now_ms - _step_ms >= STEP_MS:
			close()
	if not _socket and _samples == 0 and _spare_urls:
		_socket = open_socket.call(_spare_urls.pop_back())
		_is_waiting = false
		_step_ms = now_ms
	return _socket == null


func close() -> void:
	if _socket:
		_socket.close()
	_socket = null


func _read(now_ms: float) -> void:
	while _is_waiting and _socket.received:
		var message := Decoder.new(_socket.received.pop_front())
		# The node's own heartbeats have no client_ns.
		if not message.is_malformed and message.name == "SessionHeartbeat" and message.fields.client_ns > 0:
			_samples += 1
			_is_waiting = false
			least_ms = minf(least_ms, now_ms - _step_ms)
