extends "entries.gd"
## The seat of the player, and lists of rooms. The base class has the ways into a room, such as [method enter].

## Each room of all games that [method follow] has named, whoever has asked for it.
signal entered(room: MusterRoom)
## A room has closed with TRANSFERRED, and no room follows: both games are gone, or the user is.
signal transfer_failed(reason: String, text: String)
## The player does not get a seat that a game, a service, a match or its party has asked for. [param user_id] is the
## member that is the cause, or 0.
signal travel_failed(error: MusterError, user_id: int)
## The types do not fit the version for new rooms, or that of the player's seat. With a listener, [method current] and
## [method follow] keep a seat that does not fit. [param reason] names the first such field.
signal outdated(game: String, version: String, is_of_seat: bool, reason: String)

const _RoomWatch := preload("room_watch.gd")
const _Versions := _Seating.Versions
const _LIST_OPTIONS := ["attributes", "tags", "includes_full", "rooms_max", "region"]
const _ROOMS_MAX := 100

## The name of the game in which the player has a seat; empty without a seat, and during a transfer.
var game_name: String:
	get: return _session.seat.grant.game_type if _session.seat else ""

var _session: _Seating.Session
var _followed: Dictionary[String, Variant] = {}
var _listeners: Dictionary[String, Callable] = {}
var _entered: MusterRoom
# The last room that the present listener of its game has got.
var _listened: MusterRoom
var _watches: Dictionary[int, _RoomWatch] = {}


func _init(seating: _Seating) -> void:
	super(seating, false)
	_session = seating.session
	_session.received.connect(_on_message)
	_session.seated.connect(_session.loop.post.bind(_enter_followed))
	_session.transfer_failed.connect(_on_transfer_failed)
	seating.versions.outdated.connect(_on_outdated)


## Passes each room of a game to [param listener] and to [signal entered]: also the seat after a restart, and one from a
## party, a ticket or a transfer. Call it before the login, so that the server seats the player only in versions that
## fit. A game has one listener, which also gets the present room.
func follow(game: Variant, listener := Callable()) -> void:
	var name := _Versions.name_of(game)
	_followed[name] = game
	if listener.is_valid():
		_listeners[name] = listener
		_listened = null if name == game_name else _listened
	_seating.versions.announce(game)
	_session.loop.post(_enter_followed)


## Gives the room of a game in which the player has a seat, as after a restart or in a new scene; or null. With the
## name of a typed game the room has no types, so that the player can leave a seat that does not fit.
func current(game: Variant) -> MusterResult:
	var name := _Versions.name_of(game)
	_seating.versions.announce(game)
	if not _session.seat or game_name != name:
		return MusterResult.new()
	var is_kept := outdated.has_connections()
	var result := await _seating.room_of(game, _session.seat.grant.instance_id, is_kept)
	if is_kept and result._has("TYPES_MISMATCH"):
		var version := await _seating.versions.version_of(game)
		outdated.emit(name, "" if version.error else version.value, true, result.error.message)
	return result


## Watches a room without a seat.
func spectate(game: Variant, id: int, options := {}) -> MusterResult:
	return await _ask(game, "JoinRoom", {instance_id = id, is_spectator = true}, options)


## Does the same as [method spectate] for a code.
func spectate_by_code(game: Variant, code: String, options := {}) -> MusterResult:
	return await _ask(game, "JoinRoom", {code = _Options.code_of(code), is_spectator = true}, options)


## Gives an array of rooms, oldest first. Each has id, seats_taken, seats_max, spectators, spectators_max, is_locked,
## is_matched, attributes, tags, region, and the bytes label. The options are tags, region, includes_full, rooms_max (up
## to 100) and attributes: by its name a word, an integer, or an array with both ends of a range.
func find(game: Variant, options := {}) -> MusterResult:
	var query := _query_of(game, options)
	if query.error:
		return query
	var rooms: Array[Dictionary] = []
	while query.value.rooms_max > 0:
		var page := await _seating.versions.request(game, "FindRooms", query.value)
		var listed := page if page.error else _Options.rooms_of(page.value)
		if listed.error:
			return listed
		rooms.append_array(listed.value)
		if not page.value.has_more or not listed.value:
			break
		query.value.rooms_max -= listed.value.size()
		query.value.after_instance_id = rooms[-1].id
	return MusterResult.new(rooms)


## Returns the list of [method find], which stays current until it is closed or the login ends.
func watch(game: Variant, options := {}) -> _RoomWatch:
	var id := _session.calls.next_id()
	var list := _RoomWatch.new(_seating, game, id, _forget_watch.bind(id))
	_watches[id] = list
	list._begin(_query_of(game, options))
	return list


func _query_of(game: Variant, options: Dictionary) -> MusterResult:
	var refusal := _Options.refusal_of(options, _LIST_OPTIONS)
	if refusal or not _session.is_open:
		return refusal if refusal else MusterResult._refused("NOT_LOGGED_IN")
	var query := {
			game_type = _Versions.name_of(game), rooms_max = _ROOMS_MAX, conditions = _Options.conditions_of(options)}
	query.merge(options, true)
	var fault := _Options.Encoder.new("WatchRooms", query).fault
	return MusterResult._refused("VALUE_INVALID", fault) if fault else MusterResult.new(query)


func _forget_watch(id: int) -> void:
	_watches.erase(id)
	_session.connection.send("UnwatchRooms", {query_id = id})


func _enter_followed() -> void:
	if _followed.has(game_name):
		var result := await current(_followed[game_name])
		if result._has("TYPES_MISMATCH"):
			travel_failed.emit(result.error, 0)
		elif result.value and result.value != _entered:
			_entered = result.value
			entered.emit(_entered)
		if result.value and result.value != _listened and _listeners.get(result.value.game, Callable()).is_valid():
			_listened = result.value
			_listeners[_listened.game].call(_listened)


func _on_message(message: String, fields: Dictionary) -> void:
	if message == "TransferFailed":
		_session.loop.emit(travel_failed, [MusterError.new(fields.code, fields.text), fields.user_id])
	elif message == "RoomsChanged" and not _watches.has(fields.query_id):
		# The rate limit may have dropped the first UnwatchRooms.
		_forget_watch(fields.query_id)


func _on_transfer_failed(closing: Dictionary) -> void:
	_session.loop.emit(transfer_failed, [closing.reason, closing.text])


func _on_outdated(game: String, version: String, reason: String) -> void:
	_session.loop.emit(outdated, [game, version, false, reason])
