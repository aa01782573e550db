extends RefCounted
# Announces the types of this client to the master, which then seats the player only in versions that fit them.

signal outdated(game: String, version: String, reason: String)

const Promise := preload("promise.gd")
const Session := preload("session.gd")
const Shape := preload("../typed/shape.gd")

# The master keeps the types of so many games for a user.
const GAMES_MAX := 4
const ATTEMPTS_MAX := 3
# Without the types of a version after this time, the client goes on without a check.
const TYPES_MS := 5000
const NO_TYPES := 0

var _session: Session
# The typed games by name. The last one was used last.
var _known: Dictionary[String, _Types] = {}
# The games that the master has from this connection, oldest first.
var _announced: Array[_Types] = []
# The last copy of each file, with the version that the node has served as its `source`.
var _files: Dictionary[String, Dictionary] = {}


func _init(session: Session) -> void:
	_session = session
	session.received.connect(_on_message)


# A game is a generated script, or a name.
static func is_typed(game: Variant) -> bool:
	return game is GDScript and "SHAPE" in game


static func name_of(game: Variant) -> String:
	return game.NAME if is_typed(game) else str(game)


# Announces a typed game ahead of later requests, unless the master has it. Returns the hash for a query.
func announce(game: Variant) -> int:
	var known := _use(game)
	if known and known not in _announced:
		if known.check:
			_send(known)
		else:
			_check(known)
	return known.announced_hash if known else NO_TYPES


# Compares the types with the version for new rooms.
func check(game: Variant) -> MusterResult:
	var known := _use(game)
	return await _check(known) if known else MusterResult.new()


# Makes a request or a query, and repeats it if the master has only lacked types that it knows.
func request(game: Variant, message: String, values: Dictionary, attempts := 1) -> MusterResult:
	var result := await _session.request(message, values.merged({types = announce(game)}))
	if not result.error:
		return result
	result = await recover(game, result.error, attempts)
	return result if result.error else await request(game, message, values, attempts + 1)


# Succeeds if a refused attempt may be repeated. The own types come first, since a rollback may fit them.
func recover(game: Variant, error: MusterError, attempts: int) -> MusterResult:
	var known := _use(game)
	if not known or error.code != "CLIENT_OUTDATED":
		return MusterResult.new(null, error)
	if attempts >= ATTEMPTS_MAX:
		return MusterResult._refused("TYPES_MISMATCH", error.message)
	if not known.check:
		known.reset()
	return await _check(known)


# Returns the version of the player's seat, or else that for new rooms.
func version_of(game: Variant) -> MusterResult:
	announce(game)
	var known := _use(game)
	var reply := await _send(known if known else _Types.new(name_of(game), ""))
	return reply if reply.error else reply._field("seat_version" if reply.value.seat_version else "version")


# The balance data of services is that of the current version. So the first part shows if a copy is valid.
func read(version: String, path: String) -> MusterResult:
	if not version:
		return MusterResult._refused("VERSION_UNKNOWN", "The game has no version")
	var bytes := PackedByteArray()
	var source := ""
	while true:
		var reply := await _session.request(
				"ReadVersionFile", {version = version, part_offset = bytes.size(), path = path})
		if reply.error:
			return reply
		if bytes and reply.value.version != source:
			return await read(version, path)
		source = reply.value.version
		if source and _files.has(path) and _files[path].source == source:
			break
		bytes.append_array(reply.value.part)
		if bytes.size() >= reply.value.file_length or not reply.value.part:
			_files[path] = {source = source, text = bytes.get_string_from_utf8()}
			break
	return MusterResult.new(_files[path].text)


# The ticket of a party, or a restored one, names no game.
func _on_message(message: String, fields: Dictionary) -> void:
	if message == "Welcome" or message == "TicketEnded" and fields.code == "CLIENT_OUTDATED":
		_announced.clear()
		for known: _Types in _known.values().slice(-GAMES_MAX):
			if known.announced_hash == NO_TYPES:
				known.reset()
			announce(known.game)


# Notes the use of a game. Returns null if there is nothing to announce.
func _use(game: Variant) -> _Types:
	var known: _Types = _known.get(name_of(game))
	if is_typed(game) and (not known or known.shape != game.SHAPE):
		known = _Types.new(game.NAME, game.SHAPE)
	if known:
		_known.erase(known.game)
		_known[known.game] = known
	return known if _session.user_id != 0 else null


func _check(known: _Types) -> MusterResult:
	if known.check:
		return await known.check.wait()
	known.check = Promise.new(_session.loop)
	var result := await _negotiate(known)
	known.check.settle(result)
	known.check = null
	return result


# The master knows only the hashes of its versions. So a client that fits one announces the hash of that.
func _negotiate(known: _Types) -> MusterResult:
	var reply := await _send(known)
	if reply.error or reply.value.is_fitting or not reply.value.version:
		return MusterResult.new()
	var file := _session.promise_within(TYPES_MS)
	_read_into(file, reply.value.version, "types/" + known.game)
	var text: Variant = (await file.wait()).value
	var reason := Shape.parse(known.shape).mismatch(Shape.parse(text)) if text else ""
	var fitting := Shape.hash_of(known.shape if reason else text) if text else NO_TYPES
	# The game may have changed to other types.
	if fitting != known.announced_hash and _known[known.game] == known:
		known.announced_hash = fitting
		await _send(known)
	if not reason:
		return MusterResult.new()
	outdated.emit(known.game, reply.value.version, reason)
	return MusterResult._refused("TYPES_MISMATCH", reason)


func _read_into(file: Promise, version: String, path: String) -> void:
	file.settle(await read(version, path))


func _send(known: _Types) -> MusterResult:
	_announced = _announced.filter(func(it: _Types) -> bool: return it.game != known.game).slice(1 - GAMES_MAX)
	_announced.append(known)
	var reply := await _session.request("AnnounceTypes", {game_type = known.game, types = known.announced_hash})
	if reply.error:
		_announced.erase(known)
	return reply


class _Types:
	var game: String
	var shape: String
	# Of the own shape, or of a version's shape that it fits.
	var announced_hash: int
	var check: Promise

	func _init(name: String, text: String) -> void:
		game = name
		shape = text
		reset()

	func reset() -> void:
		announced_hash = Shape.hash_of(shape) if shape else NO_TYPES
