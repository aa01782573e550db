extends RefCounted
# The session nodes, and the choice of the next one after a loss.

const NativeSocket := preload("native_socket.gd")
const Regions := preload("regions.gd")
const RETRY_MIN_MS := 50.0
const RETRY_MAX_MS := 2000.0
# All players of a stopping node are disconnected at once, so each waits for a random part of this time.
const STOP_SPREAD_MS := 1000.0

var url := ""
# The id of each node by its address.
var listed: Dictionary[String, int] = {}
# The attempts in a row that have not reached a Welcome.
var failures := 0
# The last MoveToNode of this connection.
var move := {}
# The global generator belongs to the game, which may have seeded it.
var random := RandomNumberGenerator.new()
var regions := Regions.new(random)
# The sender of the list on this connection, or 0. An address of the game has no id.
var sender_id := 0
var region: String:
	get: return regions.by_url.get(str(listed.find_key(sender_id)) if sender_id else url, "")

# The addresses of the game, which may lead to new nodes when all listed ones are gone.
var _given: Dictionary[String, int] = {}


func begin(urls: PackedStringArray) -> void:
	_given = {}
	for given in urls:
		_given[given] = 0
	listed = _given
	url = urls[random.randi() % urls.size()]
	on_welcome()


func on_welcome() -> void:
	failures = 0
	regions.failures.clear()
	move = {}


# After wss:// no address without TLS is used, so that a key is never sent in clear text.
func on_list(list: Dictionary) -> void:
	var usable: Dictionary[String, int] = {}
	var located: Dictionary[String, String] = {}
	for node: Dictionary in list.nodes:
		var address := ("ws://[%s]:%d/" if ":" in node.host else "ws://%s:%d/") % [node.host, node.web_socket_port]
		for named: Dictionary in list.web_socket_urls:
			address = named.url if named.node_id == node.node_id else address
		if NativeSocket.parse(address) and (address.begins_with("wss:") or not url.begins_with("wss:")):
			usable[address] = node.node_id
	for named: Dictionary in list.regions:
		if named.region and named.node_id in usable.values():
			located[usable.find_key(named.node_id)] = named.region
	sender_id = list.sender_node_id
	if usable:
		listed = usable
		regions.on_list(located)


# Chooses the next node, and returns the pause before it. If the network has ended a working connection, the same node
# is tried first. Every third attempt goes to an address of the game.
func choose(code: String, was_attached: bool) -> float:
	var others := (_given if failures % 3 == 2 else listed).duplicate()
	others.erase(url)
	if code != "NONE" or not was_attached:
		regions.on_failure(region, code == "REGION_CUT")
		var named: Variant = others.find_key(move.get("node_id", -1))
		url = named if named else regions.nearest_of(others.keys()) if others else url
	var pause_ms := random.randf() * (STOP_SPREAD_MS if code == "NODE_STOPPING" else RETRY_MIN_MS)
	if not was_attached:
		pause_ms = random.randf_range(0.5, 1) * minf(RETRY_MAX_MS, RETRY_MIN_MS * 2.0 ** failures)
		failures += 1
	elif code.begins_with("FRAME_"):
		# The next connection may bring the same frame.
		pause_ms = STOP_SPREAD_MS
	pause_ms = move.get("delay_ms", pause_ms)
	move = {}
	return pause_ms
