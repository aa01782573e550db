extends RefCounted
## The ticket of the player in matchmaking. The room of a party's ticket, or of a ticket from before a restart, arrives
## by [code]rooms.follow[/code].

## Has state, waited_ms, expected_wait_ms, answer_within_ms, code and detail. The state is SENT, WAITING_FOR_PARTY,
## WAITING, PROPOSED, PLACING or REFUSED. PROPOSED needs [method answer].
signal status_changed(status: Dictionary)
## Has match_id, queue, team and region. The seat follows.
signal match_found(found: Dictionary)
## The ticket has ended without a seat.
signal ended(error: MusterError)

const _Attributes := preload("ticket_attributes.gd")
const _Seating := preload("seating.gd")
const _Session := _Seating.Session

## The queues of the open ticket; empty if there is none.
var queues: PackedStringArray:
	get: return PackedStringArray(_Session.Decoder.column_of(_ticket.fields.queues, "queue") if _ticket else [])

var _seating: _Seating
var _session: _Session
var _ticket: _Ticket


func _init(seating: _Seating) -> void:
	_seating = seating
	_session = seating.session
	_session.received.connect(_on_message)
	_session.seated.connect(_on_seated)
	_session.user_gone.connect(_end)
	# Each message may be repeated, so the present one is sent until it has had its effect.
	_session.second_passed.connect(_send)


## Waits in up to four queues, and gives the [MusterRoom] of the match; or ALREADY_SEATED if another seat ends the
## ticket. The options are attributes (by its name a number, a text, an array of texts, or a dictionary of numbers),
## latencies (milliseconds by region; by default the measured ones), blocked (an array of users) and join_data.
func find_match(game: Variant, queue_names: PackedStringArray, options := {}) -> MusterResult:
	if _ticket or _session.user_id == 0:
		return MusterResult._refused("TICKET_OPEN" if _ticket else "NOT_LOGGED_IN")
	var attributes := _Attributes.encode(options)
	if attributes.error:
		return attributes
	var fields := {attributes = attributes.value, queues = _Session.Encoder.group_of("queue", queue_names)}
	var fault := _Session.Encoder.new("SubmitTicket", fields).fault
	if fault:
		return MusterResult._refused("VALUE_INVALID", fault)
	var outcome := _Session.Promise.new(_session.loop)
	_open(_with_latencies(fields), game, outcome)
	_send_after(_seating.versions.check.bind(game))
	var seated := await outcome.wait()
	return seated if seated.error else await _seating.room_of(game, seated.value)


## Ends the ticket, unless a match comes first.
func cancel() -> void:
	if _ticket and _ticket.is_held:
		_end(MusterError.new("TICKET_CANCELLED"))
	elif _ticket:
		_ticket.is_cancelled = true
		_send()


## Answers the match of the last status with the state PROPOSED.
func answer(is_accepted: bool) -> void:
	if _ticket and _ticket.proposed_id:
		_ticket.answer = {match_id = _ticket.proposed_id, is_accepted = is_accepted}
		_send()


# Submits this player's part of the ticket of its party, in place of an earlier part.
func _follow(fields: Dictionary) -> void:
	if not _ticket or _ticket.fields.ticket_id != fields.ticket_id:
		_end(MusterError.new("TICKET_CANCELLED", "The party has submitted another ticket"))
		_open(_with_latencies(fields))
		_send()


func _with_latencies(fields: Dictionary) -> Dictionary:
	var attributes := _Attributes.with_latencies(fields.attributes, _session.connection.ticket_latencies())
	return fields.merged({attributes = attributes}, true)


func _open(fields: Dictionary, game: Variant = "", outcome := _Session.Promise.new(_session.loop)) -> void:
	_ticket = _Ticket.new()
	_ticket.fields = fields.merged({ticket_id = _Session.random_id(), event_seq = _session.event_seq()})
	_ticket.game = game
	_ticket.outcome = outcome


func _send_after(check: Callable) -> void:
	var ticket := _ticket
	ticket.is_held = true
	var result: MusterResult = await check.call()
	ticket.is_held = false
	if ticket == _ticket and result.error:
		_end(result.error)
	elif ticket == _ticket:
		_send()


func _on_message(message: String, fields: Dictionary) -> void:
	match message:
		"MatchFound":
			_session.loop.emit(match_found, [fields])
			if _ticket:
				_ticket.matched_id = fields.instance_id
		"TicketRestored" when not _ticket:
			_open(fields)
			_send()
		"Welcome" when _ticket:
			_ticket.is_confirmed = false
			_ticket.propose(0)
			_send()
		"Resync" when _ticket:
			_ticket.may_have_missed_end = true
		"TicketStatus" when _ticket and fields.ticket_id == _ticket.fields.ticket_id:
			_on_status(fields)
		"TicketEnded" when _ticket and fields.event_seq > _ticket.fields.event_seq:
			_on_ended(MusterError.new(fields.code, fields.text if fields.text else _ticket.detail))


func _on_status(status: Dictionary) -> void:
	_session.loop.emit(status_changed, [status])
	if status.state != "REFUSED":
		_ticket.is_confirmed = true
		_ticket.may_have_missed_end = false
		_ticket.propose(status.match_id if status.state == "PROPOSED" else 0)
		_ticket.fields.merge({created_ms = status.created_ms, proof = status.proof}, true)
	elif status.code == "TICKET_STALE" and _ticket.may_have_missed_end and status.ticket_epoch <= _session.event_seq():
		_end(MusterError.new(status.code))
	else:
		_ticket.detail = status.detail


# After a deployment during the wait, a new ticket replaces the ended one if the types still fit.
func _on_ended(error: MusterError) -> void:
	var last := _ticket
	if error.code == "CLIENT_OUTDATED" and last.game and not last.is_cancelled:
		_open({queues = last.fields.queues, attributes = last.fields.attributes}, last.game, last.outcome)
		_ticket.attempts = last.attempts + 1
		_send_after(_seating.versions.recover.bind(last.game, error, last.attempts))
	else:
		_end(error)


# The seat ends the ticket, also if it is not that of the match. After a Resync, MatchFound may be lost.
func _on_seated() -> void:
	var grant := _session.seat.grant
	if not _ticket or grant.keeps_ticket or _session.event_seq() <= _ticket.fields.event_seq:
		return
	if (grant.instance_id == _ticket.matched_id
			or _ticket.may_have_missed_end and grant.game_type == _Seating.Versions.name_of(_ticket.game)):
		_ticket.outcome.resolve(grant.instance_id)
	else:
		_ticket.outcome.reject(MusterError.new("ALREADY_SEATED"))
	_ticket = null


func _end(error: MusterError) -> void:
	if _ticket:
		_session.loop.emit(ended, [error])
		_ticket.outcome.reject(error)
		_ticket = null


func _send() -> void:
	if not _ticket or _ticket.is_held:
		return
	if _ticket.is_cancelled:
		_session.connection.send("CancelTicket", _ticket.fields)
	elif not _ticket.is_confirmed:
		_session.connection.send("SubmitTicket", _ticket.fields)
	elif _ticket.answer:
		_session.connection.send("AnswerMatch", _ticket.answer)


class _Ticket:
	var fields: Dictionary
	var outcome: _Session.Promise
	# Empty for the ticket of a party, and for a restored one.
	var game: Variant
	var attempts := 1
	# True while the ticket waits for the check of its game's types. No node has it then.
	var is_held := false
	var is_confirmed := false
	var is_cancelled := false
	var may_have_missed_end := false
	var proposed_id := 0
	var answer := {}
	# The instance of the last MatchFound.
	var matched_id := 0
	# Of the refusal that precedes the end.
	var detail := ""

	func propose(match_id: int) -> void:
		if match_id != proposed_id:
			proposed_id = match_id
			answer = {}
