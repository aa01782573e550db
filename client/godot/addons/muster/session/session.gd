extends RefCounted
# The user of a player, over one connection after another. No request, input or output is lost or applied twice.
#
# The facets refer to the session, and the session knows them only by signals to their methods, which keep nothing
# alive. These signals come in the middle of a change, so a facet passes them to the game through the loop.

# Each new message that is not play.
signal received(message: String, fields: Dictionary)
signal came_online
signal went_offline(cause: MusterError)
signal ended(cause: MusterError)
# Precedes the end, and a new user of the player.
signal user_gone(cause: MusterError)
signal seated
signal transfer_failed(closing: Dictionary)
signal second_passed

const Calls := preload("calls.gd")
const Connection := preload("../connection/connection.gd")
const Decoder := preload("../protocol/decoder.gd")
const Encoder := preload("../protocol/encoder.gd")
const Login := preload("login.gd")
const Loop := preload("loop.gd")
const Promise := preload("promise.gd")
const Requests := preload("requests.gd")
const Seat := preload("seat.gd")
const Tables := preload("../protocol/tables.gd")

# The first login gives up after so many attempts for each address. Later ones never do.
const FIRST_ATTEMPTS := 4
# A server may be starting, also behind a proxy. So for this time, an attempt that ends in these ways is free.
const START_MS := 20000
const AWAY := ["NONE", "CONNECTION_FAILED", "MASTER_UNAVAILABLE", "NODE_STOPPING", "REGION_CUT"]
const REPEAT_MS := 100
const LOGOUT_MS := 10000

var loop := Loop.new()
var connection := Connection.new(loop)
var calls := Calls.new(loop, _transmit)
var login: Login
var seat: Seat
var is_open := false
var is_online := false
var user_id := 0
var schema_version := Tables.SCHEMA_VERSION

var _requests := Requests.new(_transmit)
var _welcomed: Promise
var _logout: Promise
var _is_logout_sent := false
var _deadlines: Dictionary[Promise, float] = {}
# Keeps the writes of this login apart from those of other clients.
var _writer := 0
var _last_write := 0
var _started_ms := 0.0
var _free_attempts := 0
var _repeat_ms := 0.0
var _second_ms := 0.0
var _expired_user_id := 0
var _event_seq := 0
# The last event in the Welcome from which the seat was taken. Events up to it do not change the seat.
var _restored_seq := 0
var _is_seat_unknown := true
var _is_in_transfer := false
# True while a login with the token fetches the reason and the end of a ban, which Closing lacks.
var _is_banned := false


func _init() -> void:
	connection.opened.connect(_on_opened)
	connection.nearer_opened.connect(_on_nearer_opened)
	connection.redirected.connect(_on_redirected)
	connection.measured.connect(_on_measured)
	connection.received.connect(_receive)
	connection.lost.connect(_on_loss)


static func random_id() -> int:
	return (Crypto.new().generate_random_bytes(8).decode_s64(0) & (1 << 52) - 1) + 1


func open(urls: PackedStringArray, new_login: Login) -> Promise:
	login = new_login
	is_open = true
	_welcomed = Promise.new(loop)
	_writer = random_id()
	_last_write = 0
	_started_ms = loop.now_ms()
	_free_attempts = 0
	_is_banned = false
	connection.begin(urls)
	return _welcomed


# With `runs_game`, signals and awaits continue after each message.
func poll(runs_game := true) -> void:
	var polled_ms := loop.now_ms()
	connection.poll_sockets()
	while connection.read_next():
		if runs_game:
			loop.run_posted()
	if seat:
		seat.poll()
	if is_open and polled_ms >= _repeat_ms:
		_repeat()
	connection.poll_timers(polled_ms)
	if runs_game:
		loop.run_posted()


func account_id() -> int:
	return login.account_id if is_open else 0


# Returns the last event whose effect the player has.
func event_seq() -> int:
	return maxi(_event_seq, _restored_seq)


# Sends a message by its retry rule, and returns its reply.
func request(message: String, values := {}) -> MusterResult:
	return await request_parts(message, [values])


# Does the same for a reply that says nothing.
func command(message: String, values := {}) -> MusterResult:
	return (await request(message, values))._without_value()


func request_parts(message: String, parts: Array) -> MusterResult:
	if not is_open or _logout:
		return MusterResult._refused("NOT_LOGGED_IN")
	for part: Dictionary in parts:
		var fault := Encoder.new(message, part).fault
		if fault:
			return MusterResult._refused("VALUE_INVALID", fault)
	# The game may change its arrays while the message waits.
	var copies: Array = bytes_to_var(var_to_bytes(parts))
	var reply := Promise.new(loop)
	match Tables.RULES[message].retry:
		"request":
			_requests.add(message, copies[0], reply)
		"write" when login.auth._who == "visitor":
			return MusterResult._refused("ACCOUNT_REQUIRED")
		"write":
			_last_write += 1
			for copy: Dictionary in copies:
				copy.merge({writer = _writer, number = _last_write}, true)
			calls.add(message, copies, reply)
		_:
			calls.add(message, copies, reply)
	return await reply.wait()


# Returns a promise that is rejected with CALL_TIMED_OUT after a time, or at the end of the session.
func promise_within(time_ms: float) -> Promise:
	var promise := Promise.new(loop)
	if is_open:
		_deadlines[promise] = loop.now_ms() + time_ms
	else:
		promise.reject(MusterError.new("NOT_LOGGED_IN")._with_unknown_outcome())
	return promise


func interrupt() -> void:
	if connection.is_attached:
		_on_loss("NONE", "The connection was interrupted")


func log_out() -> void:
	if not is_open:
		return
	login.on_logout()
	if seat:
		seat.is_leaving = true
	if not _logout:
		_logout = promise_within(LOGOUT_MS)
		_is_logout_sent = false
	var logout := _logout
	_repeat()
	await logout.wait()
	if _logout == logout:
		end(MusterError.new("LOGGED_OUT", "No session node has confirmed the logout"))


func end(cause: MusterError) -> void:
	if not is_open:
		return
	is_open = false
	is_online = false
	user_id = 0
	_logout = null
	connection.close()
	connection.nodes.regions.close()
	_forget_user(cause)
	ended.emit(cause)
	calls.on_closed(cause)
	for promise in _deadlines:
		promise.reject(cause._with_unknown_outcome())
	_deadlines.clear()
	_welcomed.reject(cause)


func _on_opened() -> void:
	if login.needs_proof():
		loop.post(_prove.bind(connection.socket))
	else:
		_enter({})


func _prove(socket: RefCounted) -> void:
	var proof := await login.auth._fields()
	if socket == connection.socket:
		_enter(proof)


func _enter(proof: Dictionary) -> void:
	var first := login.first_message(_event_seq, calls.next_id(), proof)
	if first.fault:
		end(MusterError.new("VALUE_INVALID", first.fault))
	else:
		connection.write(first.frame)
		_second_ms = loop.now_ms() + 1000


func _on_nearer_opened() -> void:
	connection.resume_nearer(login.first_message(_event_seq).frame)


func _on_redirected(welcome: Dictionary) -> void:
	login.on_welcome(welcome)


func _on_measured() -> void:
	if not _logout:
		connection.approach_nearest()


# A message that closes the seat follows its inputs, and names the last one.
func _transmit(message: String, values: Dictionary) -> bool:
	var closes_seat := seat != null and (message == "Logout" or message == "Leave" and seat.is_leaving)
	if not connection.is_attached or closes_seat and not seat.flush():
		return false
	if message == "Logout" and login.token:
		connection.send("EndToken", {call_id = calls.next_id(), token = login.token})
	connection.send(message, values.merged({input_seq = seat.input_seq}) if closes_seat else values)
	return true


func _send_play(message: String, values: Dictionary) -> void:
	values.event_seq = event_seq()
	connection.send(message, values)


func _repeat() -> void:
	var now_ms := loop.now_ms()
	_repeat_ms = now_ms + REPEAT_MS
	_requests.send()
	calls.send()
	for promise: Promise in _deadlines.keys():
		if now_ms >= _deadlines[promise]:
			_deadlines.erase(promise)
			promise.reject(MusterError.new("CALL_TIMED_OUT")._with_unknown_outcome())
	if now_ms >= _second_ms:
		_second_ms = now_ms + 1000
		if login.pending:
			login.pending.attempt = login.pending.attempt + 1 & 0x7F
			connection.write(Encoder.new("LoginAccount", login.pending).frame)
		second_passed.emit()
	if _logout and not _is_logout_sent and _requests.is_all_sent():
		_is_logout_sent = _transmit("Logout", {})


func _receive(message: Decoder) -> void:
	var fields := message.fields
	if message.name in ["State", "Output", "Attached"]:
		if seat and seat.grant.instance_id == fields.instance_id:
			seat.on_packet(message.name, fields)
		return
	if fields.get("event_seq", 0) > 0 and message.name not in ["Welcome", "TicketRestored"]:
		connection.send("EventAck", {event_seq = maxi(_event_seq, fields.event_seq)})
		if fields.event_seq <= _event_seq:
			return
		_event_seq = fields.event_seq
	_apply(message)
	received.emit(message.name, fields)
	if fields.get("request_seq", 0) > 0 and message.name not in ["Welcome", "Resync"]:
		_requests.on_reply(message.name, fields)
	calls.on_reply(fields.get("call_id", fields.get("query_id", 0)), message.name, fields)


func _apply(message: Decoder) -> void:
	var fields := message.fields
	match message.name:
		"Welcome":
			schema_version = message.version
			_on_welcome(fields)
		"Resync":
			# The master has dropped messages. The Welcome of a new connection has the seat.
			_requests.on_resync(fields.request_seq)
			if fields.event_seq > _restored_seq:
				_is_seat_unknown = true
				interrupt()
		"Refused" when not connection.is_attached:
			_on_loss(fields.code, fields.sentence)
		"Refused" when fields.code == "TEMPLATE_UNKNOWN" and fields.request_seq == 0 and fields.query_id == 0:
			# A node refuses an unknown message without its number, so all messages end that the node may lack.
			_requests.give_up(_may_be_unknown, MusterError.new(fields.code, fields.sentence))
			calls.give_up(_may_be_unknown, MusterError.new(fields.code, fields.sentence))
		"AccountAccepted":
			login.on_accepted(fields)
		"NameChanged":
			login.on_renamed(fields.name)
		"CallRefused" when fields.call_id == login.pending.get("call_id") and fields.code == "REGION_CUT":
			_on_loss(fields.code, fields.detail)
		"CallRefused" when fields.call_id == login.pending.get("call_id"):
			_on_login_refused(fields)
		"SeatGranted" when fields.event_seq > _restored_seq:
			_take_seat(fields)
		"SeatClosed" when fields.event_seq > _restored_seq:
			_close_seat(fields)


func _may_be_unknown(pending: RefCounted) -> bool:
	return Tables.RULES[pending.message].plain_since > mini(schema_version, Tables.SCHEMA_VERSION - 1)


func _on_welcome(welcome: Dictionary) -> void:
	if welcome.user_id != user_id:
		_on_user_expired()
	user_id = welcome.user_id
	_expired_user_id = 0
	_is_banned = false
	_is_logout_sent = false
	login.on_welcome(welcome)
	if not is_online:
		is_online = true
		came_online.emit()
	_welcomed.resolve()
	if _is_seat_unknown:
		_is_seat_unknown = false
		_restored_seq = welcome.event_seq
		if not seat or welcome.instance_id != seat.grant.instance_id or welcome.seat != seat.grant.seat:
			_take_seat(welcome)
	_requests.on_welcome(welcome.request_seq)
	calls.on_welcome()
	if seat:
		seat.on_welcome()
	_second_ms = loop.now_ms() + 1000
	_repeat()


func _take_seat(grant: Dictionary) -> void:
	_is_in_transfer = _is_in_transfer and grant.instance_id == 0
	_drop_seat()
	if grant.instance_id != 0:
		seat = Seat.new(loop, _send_play, grant)
		seated.emit()


func _close_seat(closing: Dictionary) -> void:
	if seat and seat.grant.instance_id == closing.instance_id:
		_is_in_transfer = closing.reason == "TRANSFERRED"
		seat.close(closing)
		seat = null
	elif _is_in_transfer:
		_is_in_transfer = false
		transfer_failed.emit(closing)


func _drop_seat() -> void:
	_close_seat({instance_id = seat.grant.instance_id if seat else 0, reason = "USER_GONE", text = ""})


# Runs once for a user, so that a request from the listener of the closed room waits for the next user.
func _on_user_expired() -> void:
	if user_id != 0 and user_id != _expired_user_id:
		_expired_user_id = user_id
		_forget_user(MusterError.new("USER_UNKNOWN", "The player was disconnected for longer than the grace time"))


func _forget_user(cause: MusterError) -> void:
	_drop_seat()
	_is_seat_unknown = true
	_event_seq = 0
	_restored_seq = 0
	_requests.on_user_gone(cause)
	user_gone.emit(cause)


# A game that waits for its first login learns of an outage; a later login outlasts it.
func _on_login_refused(refused: Dictionary) -> void:
	if Calls.is_temporary(refused) or refused.code == "ACCOUNTS_AWAY" and user_id != 0 and not _is_banned:
		return
	if _is_banned and refused.code != "ACCOUNT_BANNED":
		end(MusterError.new("ACCOUNT_BANNED"))
	elif login.drop_token(refused.code, maxi(int(Time.get_unix_time_from_system() * 1000), connection.server_ms())):
		_on_opened()
	else:
		end(MusterError.new(refused.code, refused.detail, refused.until_ms))


func _on_loss(code: String, sentence: String) -> void:
	login.on_loss(code)
	if _is_banned:
		end(MusterError.new("ACCOUNT_BANNED"))
		return
	_is_banned = code == "ACCOUNT_BANNED" and login.token
	if code in AWAY and loop.now_ms() < _started_ms + START_MS:
		_free_attempts += 1
	var failures := connection.nodes.failures - _free_attempts
	var is_refused_key := code == "KICKED" and user_id == 0 and failures == 0
	var cause := MusterError.new("CONNECTION_FAILED" if code == "NONE" else code, sentence)
	if _logout and code == "USER_UNKNOWN":
		# The logout has deleted the user, and its confirmation was lost with the connection.
		end(MusterError.new("LOGGED_OUT"))
	elif (code in Tables.ENDS_SESSION and not is_refused_key and not _is_banned or _logout and not login.key
			or user_id == 0 and failures >= FIRST_ATTEMPTS * connection.nodes.listed.size()):
		end(cause)
	else:
		connection.reconnect(code)
		# The next Welcome can take long on a full server, so the player learns of its seat and of the cause now.
		if code == "USER_UNKNOWN":
			_on_user_expired()
		if is_online or code == "CONNECTIONS_FULL":
			is_online = false
			went_offline.emit(cause)
