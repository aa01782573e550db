class_name MusterRoom
extends RefCounted
## The seat of the player in one instance of a game. It survives lost connections and the failure of its node.
##
## The generated script of a typed game extends this class by [code]state[/code], a signal for each event, and a method
## for each input. Connect to the signals as soon as you have the room: they begin with all that has arrived so far.

## A typed game has a new state.
signal state_changed
## The seat is gone, after all events. [param text] is from the game or the operator, or empty.
signal closed(reason: String, text: String)
## A typed game has refused an input.
@warning_ignore("unused_signal")
signal input_refused(reason: String)
## A state or an event was malformed, and is skipped. The room goes on.
signal decoding_failed(error: MusterError)
## An output that is not typed.
signal raw_event(bytes: PackedByteArray, tick: int)
## A state that is not typed.
signal raw_state(key: int, bytes: PackedByteArray, tick: int)

const EntityWatch := preload("typed/entity_watch.gd")
const Record := preload("typed/record.gd")
const _Mirror := preload("typed/mirror.gd")
const _Session := preload("session/session.gd")
const _Timeline := preload("typed/timeline.gd")
const _ACK_MS := 250

var id: int:
	get: return _seat.grant.instance_id
## The name of the game.
var game: String:
	get: return _seat.grant.game_type
## The number of the seat, from 0.
var seat: int:
	get: return _seat.grant.seat
var seats_max: int:
	get: return _seat.grant.seats_max
var is_spectator: bool:
	get: return seat == _Session.Seat.SPECTATOR_SEAT
## The code with which others join, or empty.
var code: String:
	get: return _seat.code
## The tick of the typed state.
var tick: int:
	get: return _mirror.tick if _mirror else 0
## The number of inputs that the game has not acknowledged yet.
var inputs_pending: int:
	get: return _seat.inputs.size()
## True from [signal closed] on.
var is_closed := false
## How far [method smooth] is behind the newest state: by default two ticks.
var delay_ms := 0.0
## The newest value of each key of [signal raw_state].
var raw_states: Dictionary[int, PackedByteArray] = {}

var _session: _Session
var _seat: _Session.Seat
var _mirror: _Mirror
var _timeline: _Timeline
var _first_state: _Session.Promise
var _watches: Array[EntityWatch] = []
var _shown_tick := INF
var _sent_ms := -INF
var _is_state_posted := false
# What arrives before the game has the room waits here, so that its listeners miss nothing.
var _held: Array[Callable] = []
var _is_released := false


## Sends an input to a game of bytes, which applies it once. Without a connection it waits for the next one. Returns
## null, or why it is not sent: NOT_SEATED, SPECTATING, PAYLOAD_TOO_LARGE, or INPUTS_TOO_MANY if 256 inputs wait.
func raw_send(bytes: PackedByteArray) -> MusterError:
	return _seat.add(bytes.duplicate())


## Follows the entities in the dictionary that [param select] returns for a state.
func watch(select: Callable) -> EntityWatch:
	var entities := EntityWatch.new(select)
	if _mirror and not is_closed:
		_watches.append(entities)
		_session.loop.post(entities._update.bind(_mirror.state))
	return entities


## Returns a value of an entity as it was [member delay_ms] ago, between two states; or null if there is no such entity.
## [param select] returns the entity of a state, or null. [param value_of] returns a float, a vector or another value
## for [method @GlobalScope.lerp]. Later inputs tell the game which tick was shown, for its lag compensation.
func smooth(select: Callable, value_of: Callable) -> Variant:
	if tick == 0:
		return null
	_shown_tick = _timeline.tick_at(_session.loop.now_ms() - delay_ms)
	return _timeline.value_at(_shown_tick, select, value_of)


## Returns a value of the newest state as it will be after the inputs that are under way. [param steps] has a function
## for each input that changes it, by a name such as move_far or moveFar. It takes the value and all arguments of the
## input, and returns the next value. Each new state replaces the guess, so a wrong one corrects itself. A step may
## change the fields of a record, since it gets a shallow copy.
func predict(value: Variant, steps: Dictionary) -> Variant:
	var by_input := {}
	for name: String in steps:
		by_input[_input_named(name)] = steps[name]
	var guess: Variant = value._copy() if value is Record else value
	for input in _seat.inputs:
		if input.note and by_input.has(input.note[0]):
			# Unlike callv, call reports wrong arguments.
			guess = by_input[input.note[0]].bindv(input.note[1]).call(guess)
	return guess


## Gives the engine server of this room as host, port, ports, and the pass to show there; or NOT_SEATED.
func engine_server() -> MusterResult:
	var _kept := self
	var arrival := _Session.Promise.new(_session.loop)
	var check := func() -> void:
		if _seat.closing:
			arrival.reject(MusterError.new("NOT_SEATED", _seat.closing.text))
		elif raw_states.has(0):
			arrival.resolve(raw_states[0].get_string_from_utf8())
	_seat.received.connect(check)
	_seat.closed.connect(check)
	check.call()
	var result := (await arrival.wait())._parsed()
	for it: Signal in [_seat.received, _seat.closed]:
		if it.is_connected(check):
			it.disconnect(check)
	if result.value is Dictionary and result.value.has("ports"):
		result.value.merge({port = int(result.value.port), ports = PackedInt32Array(result.value.ports)}, true)
	return result


## Gives up the seat. The game gets all earlier inputs first, and the listeners all events.
func leave() -> MusterResult:
	# A waiting function ends with its object, which the game may drop meanwhile.
	var _kept := self
	if _seat.closing:
		return MusterResult.new()
	_seat.is_leaving = true
	var result := await _session.command("Leave", {instance_id = id})
	_seat.is_leaving = false
	return MusterResult.new() if _seat.closing else result


func _to_string() -> String:
	return "room %d of %s" % [id, game] if _seat else "no room"


func _attach(session: _Session, taken: _Session.Seat, types: GDScript) -> void:
	_session = session
	_seat = taken
	_first_state = _Session.Promise.new(session.loop)
	_seat.received.connect(_read)
	_seat.closed.connect(_on_closed)
	if types:
		delay_ms = 2000.0 / types.TICKS_PER_SECOND
		_timeline = _Timeline.new(types.TICKS_PER_SECOND / 1000.0)
		_mirror = _Mirror.new(types)
		_mirror.state_applied.connect(_on_state)
		_mirror.event_due.connect(_emit)
		_mirror.failed.connect(_on_failure)
		_seat.polled.connect(_acknowledge)
		_seat.report_tick = _mirror.report_tick
	_read()
	if _seat.closing:
		_on_closed()


# The generated scripts call this function and the next one.
func _state() -> Record:
	return _mirror.state


func _send(input: String, arguments: Dictionary) -> MusterError:
	var inputs := _mirror.shape.members["inputs"].members
	var writer := _Mirror.Writer.new(inputs[input], arguments, input)
	if writer.fault:
		return MusterError.new("VALUE_INVALID", writer.fault)
	_sent_ms = _session.loop.now_ms()
	var header := _mirror.input_header(inputs.keys().find(input) + 1, roundi(maxf(0, tick - _shown_tick)))
	return _seat.add(header + writer.runs(), [input, arguments.values()])


func _input_named(name: String) -> String:
	for input: String in _mirror.shape.members["inputs"].members if _mirror else {}:
		if input.remove_chars("_").nocasecmp_to(name.remove_chars("_")) == 0:
			return input
	push_error("The game %s has no input %s" % [game, name])
	return ""


func _read() -> void:
	while _seat.unread:
		var packet: Dictionary = _seat.unread.pop_front()
		if _mirror and not packet.has("key"):
			_mirror.on_output(packet)
		elif not packet.has("key"):
			_emit(raw_event.get_name(), [packet.payload, packet.tick])
		elif _mirror and packet.key >= _Mirror.FIRST_PART_KEY:
			_mirror.on_state(packet.key, packet.payload)
		else:
			raw_states[packet.key] = packet.payload
			_emit(raw_state.get_name(), [packet.key, packet.payload, packet.tick])


func _on_state() -> void:
	_timeline.add(tick, _mirror.state, _session.loop.now_ms(), delay_ms)
	_first_state.resolve()
	if _is_released and not _is_state_posted:
		_is_state_posted = true
		_session.loop.post(_show_state)


func _show_state() -> void:
	_is_state_posted = false
	_watches = _watches.filter(func(it: EntityWatch) -> bool: return it._select.is_valid())
	for entities in _watches:
		entities._update(_mirror.state, _mirror.patches())
	state_changed.emit()


func _on_failure(error: MusterError) -> void:
	if error.code == "TYPES_MISMATCH":
		_first_state.reject(error)
	else:
		_emit(decoding_failed.get_name(), [error])


func _acknowledge() -> void:
	if _mirror.is_behind and _seat.inputs.is_empty() and _session.loop.now_ms() - _sent_ms >= _ACK_MS:
		_sent_ms = _session.loop.now_ms()
		_seat.add(_mirror.input_header())


func _on_closed() -> void:
	_first_state.reject(MusterError.new("NOT_SEATED", _seat.closing.text))
	if _mirror:
		_mirror.release(true)
	_deliver(_finish)


func _finish() -> void:
	is_closed = true
	closed.emit(_seat.closing.reason, _seat.closing.text)
	for entities in _watches:
		entities.close()
		_session.loop.disconnect_all(entities)
	_watches = []
	_session.loop.disconnect_all(self)


func _emit(event: StringName, arguments: Array) -> void:
	_deliver(emit_signal.bindv([event] + arguments))


func _deliver(action: Callable) -> void:
	if _is_released:
		_session.loop.post(action)
	else:
		_held.append(action)


# The loop runs the held signals after the code that has awaited the room.
func _release() -> void:
	_is_released = true
	for action in _held:
		_session.loop.post(action)
	_held.clear()
