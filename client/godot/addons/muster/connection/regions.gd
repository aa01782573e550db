extends RefCounted
# The regions of the session nodes: the round trip to each, and the order in which a player tries them.

const Probe := preload("region_probe.gd")
const WAIT_MS := 1000
const PINNED_WAIT_MS := 2000
const ROUND_MS := 15000
# Further regions wait for the next round, and further nodes of a region are not tried.
const PROBES_MAX := 16
const NODES_MAX := 3
# A region that is nearer by no more than this is not worth a move.
const NOISE_MS := 10
const UNKNOWN_MS := 10000
const PINNED_MS := -1000
# After so many failed attempts a region follows all others.
const ATTEMPTS_MAX := 2

var pinned := ""
# The region of each node that has one, by its address.
var by_url: Dictionary[String, String] = {}
# The failed attempts in each region since the last Welcome.
var failures: Dictionary[String, int] = {}

var _random: RandomNumberGenerator
var _latencies: Dictionary[String, int] = {}
var _probes: Dictionary[String, Probe] = {}
var _round_ms := INF


func _init(random: RandomNumberGenerator) -> void:
	_random = random


# A region that appears later waits for the next round, since all clients receive that list at once.
func on_list(listed: Dictionary[String, String]) -> void:
	by_url = listed
	for region: String in _latencies.keys():
		if region not in listed.values():
			_latencies.erase(region)
	if _round_ms == INF:
		_round_ms = -INF


# Returns true if a round has ended.
func poll(now_ms: float, open_socket: Callable) -> bool:
	if not _probes:
		if now_ms - _round_ms < ROUND_MS:
			return false
		_begin_round(now_ms)
	for region: String in _probes.keys():
		var probe := _probes[region]
		if probe.poll(now_ms, open_socket):
			_probes.erase(region)
		if probe.least_ms < INF:
			_latencies[region] = roundi(probe.least_ms)
	return _probes.is_empty()


# Forgets everything, since the next login may be to another cluster.
func close() -> void:
	for region in _probes:
		_probes[region].close()
	_probes.clear()
	_latencies.clear()
	by_url = {}
	_round_ms = INF


# True while a first login waits for the measurement.
func is_awaited(now_ms: float) -> bool:
	return not _probes.is_empty() and now_ms - _round_ms < (PINNED_WAIT_MS if pinned in _probes else WAIT_MS)


func on_failure(region: String, is_cut: bool) -> void:
	failures[region] = failures.get(region, 0) + (ATTEMPTS_MAX if is_cut or by_url.values().count(region) == 1 else 1)


# Returns a random address of the nearest region that has not failed.
func nearest_of(urls: Array) -> String:
	var ranks := urls.map(func(url: String) -> int: return _rank(by_url.get(url, "")))
	var nearest := urls.filter(func(url: String) -> bool: return _rank(by_url.get(url, "")) == ranks.min())
	return nearest[_random.randi() % nearest.size()]


# Returns the address of a node that is worth a move, or an empty text.
func nearer_than(present: String) -> String:
	var url := nearest_of(by_url.keys()) if by_url else ""
	var region: String = by_url.get(url, "")
	return url if _rank(region) + NOISE_MS < _rank(present) and _distance_ms(region) < _distance_ms(present) else ""


# Nearest first. The round trip of a connection stands in for a region without a measurement.
func latencies(present: String, round_trip_ms: float) -> Dictionary[String, int]:
	var all := _latencies.merged({present: roundi(round_trip_ms)} if present else {})
	var names := all.keys()
	names.sort_custom(func(a: String, b: String) -> bool: return all[a] < all[b])
	var sorted: Dictionary[String, int] = {}
	for region: String in names:
		sorted[region] = all[region]
	return sorted


func _rank(region: String) -> int:
	return floori(failures.get(region, 0) / float(ATTEMPTS_MAX)) * 2 * UNKNOWN_MS + _distance_ms(region)


# A pinned region is the nearest, if it has replied.
func _distance_ms(region: String) -> int:
	return PINNED_MS if region == pinned and region in _latencies else _latencies.get(region, UNKNOWN_MS)


# Measures the regions that have no round trip.
func _begin_round(now_ms: float) -> void:
	_round_ms = now_ms
	var urls := {}
	for url in by_url:
		var others: Array = urls.get_or_add(by_url[url], [])
		others.insert(_random.randi() % (others.size() + 1), url)
	for region: String in urls:
		if urls.size() > 1 and region not in _latencies and _probes.size() < PROBES_MAX:
			_probes[region] = Probe.new(urls[region].slice(0, NODES_MAX))
