extends Node
# The verbs of the scenarios for logins, rooms and the engine.

const Driver := preload("driver.gd")
const FacetVerbs := preload("facet_verbs.gd")
const Shape := MusterRoom._Mirror.Shape
const Swarm := preload("res://generated/swarm.gd")
const Tavern := preload("res://generated/tavern.gd")

var client: MusterClient

var _facets: FacetVerbs
var _profile := str(MusterClient._Session.random_id())
var _auth: MusterAuth
var _room: MusterRoom
var _types: GDScript
var _watch: MusterClient.RoomWatch
var _guests: MusterRoom.EntityWatch
var _ended: MusterError
var _outdated := {}
# The results of the verbs that only report.
var _seen := {
		"wasDisconnected": false, "closed": "", "matched": "", "ticket": "", "rooms.failure": "", "guestChanges": []}
var _events := []


func _init() -> void:
	_renew()


func act(verb: String, a: String, b: String) -> Variant:
	match verb:
		"guest": return await _log_in(MusterAuth.guest(a))
		"visitor": return await _log_in(MusterAuth.visitor(a))
		"email": return await _log_in(MusterAuth.email(a, b))
		"password": return await _log_in(MusterAuth.named(a, b))
		"device": return await _log_in(MusterAuth.device(Crypto.new().generate_random_bytes(32)).creating(a))
		"token": return await _log_in(MusterAuth.token(_later.bind(a)))
		"steam": return await _log_in(MusterAuth.steam(_later.bind(a)))
		"stored": return await _log_in(MusterAuth.stored())
		"reset": return await _log_in(MusterAuth.password_reset(a, b, "a-password-after-the-reset"))
		"forgot": return await client.request_password_reset(a)
		"logout": await client.log_out()
		"restart":
			_renew()
			await _log_in(_auth)
			return _take(await client.rooms.current(Tavern))
		"ended": return _ended.code if _ended else ""
		"awaitEnd": return MusterResult.new(null, _ended if _ended else await client.closed)
		"refusal":
			var error: MusterError = (await act(a, b, "hi")).error
			if error:
				var hours := maxi(0, roundi((error.until_ms / 1e3 - Time.get_unix_time_from_system()) / 3600))
				return [error.code, hours, error.is_outcome_unknown]
		"closeDuringCall":
			client.close.call_deferred()
			return await client.account.describe()
		"walkAndClose":
			_room.send_walk(1)
			client.close()
		"interrupt": client.interrupt()
		"sleep":
			client.interrupt()
			get_tree().process_frame.disconnect(client._session.poll)
		"wake": get_tree().process_frame.connect(client._session.poll)
		"user": return client.user_id
		"nodes": return client.session_nodes.size()
		"withoutDatagrams": client.uses_datagrams = false
		"hasDatagrams": return client.transport == MusterClient.Transport.UDP
		"loseDatagrams": client._session.connection.udp._peers.clear()
		"loss": return client.loss < 0.5
		"clock":
			return client.round_trip_ms > 0 and absf(client.server_ms / 1e3 - Time.get_unix_time_from_system()) < 60
		"pause":
			for second in int(a):
				OS.delay_msec(1000)
				client.keep_alive()
		"block": OS.delay_msec(1000 * int(a))
		"idle": await get_tree().create_timer(int(a), true, false, true).timeout
		"freeze":
			get_tree().paused = a == "true"
			Engine.time_scale = float(a != "true")
		"changeScene":
			get_tree().change_scene_to_node(Node.new())
			await get_tree().scene_changed
		"moveIntoScene": client.reparent(get_tree().current_scene)
		_: return _seen[verb] if _seen.has(verb) else await _enter(verb, a, b)
	return null


func _enter(verb: String, a: String, b: String) -> Variant:
	var rooms := client.rooms
	var party := client.party.rooms
	match verb:
		"create": return _take(await rooms.create(Tavern, {has_code = true}))
		"createWithStones": return await rooms.create(_with_field("stones,-"))
		"createWithoutFields":
			var fewer := _with_field("stones,nobody")
			rooms.follow(fewer)
			return _take(await rooms.create(fewer))
		"joinOrCreate": return _take(await rooms.join_or_create(Tavern, {seats_max = 3, attributes = {sdk = a}}))
		"rooms.joinOrCreate": return _take(await rooms.join_or_create(Tavern))
		"join": return _take(await rooms.join_by_code(Tavern, a.to_upper()))
		"spectate": return _take(await rooms.spectate(Tavern, int(a)))
		"rooms.spectate": return _take(await rooms.spectate_by_code(Tavern, a))
		"enter": return _take(await rooms.enter(Tavern, a))
		"rooms.travel": return _take(await rooms.travel_to(Tavern, int(a)))
		"rooms.square": return (await rooms.enter("square", a)).error
		"partyRoom": return _take(await party.create(Tavern))
		"party.joinOrCreate": return _take(await party.join_or_create(Tavern))
		"party.joinId": return _take(await party.join(Tavern, int(a)))
		"party.joinCode": return _take(await party.join_by_code(Tavern, a))
		"party.joinAny": return _take(await party.join_any(Tavern, {attributes = {id = int(a)}}))
		"party.enter": return _take(await party.enter(Tavern, a))
		"party.travel": return _take(await party.travel_to(Tavern, int(a)))
		"queue": _queue(a)
		"rooms.follow": rooms.follow(Tavern)
		"rooms.game": return rooms.game_name
		"watch", "rooms.watch": _watch = rooms.watch(Tavern)
		"rooms.unwatch": _watch.close()
		"watched": return _seats_of(_watch.rooms, a)
		"rooms.has": return _seats_of(_watch.rooms, a) != ""
		"find": return (await rooms.find(Tavern))._map(_seats_of.bind(a))
		"types.hash": return Shape.hash_of(a)
		"types.misfit": return _shape_with(a).mismatch(_shape_with(b)).get_slice(" ", 0)
		"types.use":
			_types = _with_field(a)
			rooms.follow(_types)
		"types.find": return await rooms.find(_types)
		"types.watch": return await rooms.watch(_types).ended
		"types.match": return await client.tickets.find_match(_types, ["none"])
		"types.stones": return Driver.pick(await rooms.create(_types), "state.stones.size")
		"types.leave":
			await (await rooms.current(Tavern.NAME)).value.leave()
			rooms.follow(Tavern)
		"types.config": return (await client.config(Tavern, a))._map(JSON.stringify)
		"types.outdated": return _outdated.get(a == "true")
		"types.restartWith":
			_renew()
			await act("types.use", a, "")
			await _log_in(_auth)
			return await client.rooms.current(_types)
		"swarm":
			var sky: Swarm = (await rooms.create(Swarm)).value
			_room = sky
			sky.event_hatched.connect(
					func(it: Swarm.MHatched) -> void: _events.append("hatched " + sky.state.bees[it.id].egg.caste))
		_: return await _play(verb, a, b)
	return null


func _play(verb: String, a: String, b: String) -> Variant:
	match verb:
		"room": return _room.id if _room else 0
		"code": return _room.code
		"leave": return await _room.leave()
		"walk":
			for step in int(a):
				_room.send_walk(1)
		"walkFar": return _room.send_walk(2)
		"pave": return _room.send_pave(int(a))
		"work": return _room.send_work()
		"win": return _room.send_win()
		"echo":
			var cards := [_card("CUPS", -3), _card("SWORDS", 0)]
			return (_room as Tavern).send_echo("é<😀>", -0.5, -(1 << 62) - 1, PI, true, [cards[0], cards[1]])
		"garbage": return _room.raw_send([99, 0, 0])
		"view": return range(4).filter(_room.state.guests.keys().has).map(_view_of) if _room else []
		"tiles":
			return _room.state.tiles.reduce(
					func(sum: int, it: int) -> int: return PackedInt32Array([31 * sum + it])[0], 0)
		"events": return "; ".join(_events)
		"smooth":
			return _room.smooth(func(it: Tavern.MState) -> Variant: return it.guests.get(int(a)), Driver.pick.bind("x"))
		"predict":
			_play("walk", a, b)
			var x: int = _room.state.guests[_room.seat].x
			return [x, _room.predict(x, {walk = func(from: int, dx: int) -> int: return from + dx})]
		"watchGuests":
			var changes: Array = _seen.guestChanges
			_guests = _room.watch(func(it: Tavern.MState) -> Dictionary: return it.guests)
			_guests.added.connect(
					func(id: int, it: Variant) -> void: changes.append(["+%d" % id] + ([id] if it.x else [])))
			_guests.changed.connect(func(...all: Array) -> void: changes.append(all[0]))
			_guests.removed.connect(func(...all: Array) -> void: changes.append("-%d" % all[0]))
		"unwatchGuests": _guests.close()
		"bees": return _room.state.bees.size()
		"hatch":
			var egg := Swarm.MEgg.new()
			egg.caste = Swarm.MCaste.DRONE
			return _room.send_hatch(egg)
		_: return await _facets.act(verb, a, b)
	return null


func _renew() -> void:
	if is_instance_valid(client):
		client.free()
	_seen["rooms.followed"] = ""
	client = MusterClient.new()
	add_child(client)
	client.urls = OS.get_cmdline_user_args().slice(0, 1)
	for file in OS.get_cmdline_user_args().slice(1):
		var certificate := X509Certificate.new()
		certificate.load(file)
		client.tls_options = TLSOptions.client(certificate)
	client.profile = _profile
	client.connected.connect(func() -> void: _ended = null)
	client.closed.connect(func(cause: MusterError) -> void: _ended = cause)
	client.reconnecting.connect(func(_cause: MusterError) -> void: _seen.wasDisconnected = true)
	client.tickets.status_changed.connect(func(status: Dictionary) -> void: _seen.ticket = status.state)
	client.rooms.travel_failed.connect(func(it: MusterError, id: int) -> void: _seen["rooms.failure"] = [it.code, id])
	client.rooms.outdated.connect(_on_outdated)
	client.rooms.entered.connect(_on_entered)
	client.rooms.follow(Tavern)
	_facets = FacetVerbs.new(client)


func _log_in(auth: MusterAuth) -> MusterResult:
	client.close()
	_auth = auth
	_room = null
	return await client.log_in(auth)


func _later(text: String) -> String:
	await get_tree().process_frame
	return text


func _on_outdated(game: String, version: String, is_of_seat: bool, reason: String) -> void:
	if version:
		_outdated[is_of_seat] = [game, is_of_seat, reason.get_slice(" ", 0)]


func _on_entered(room: MusterRoom) -> void:
	_seen["rooms.followed"] = room.id
	_take(MusterResult.new(room))


func _take(result: MusterResult) -> MusterError:
	if result.value and result.value != _room:
		_room = result.value
		_room.input_refused.connect(_events.append)
		_room.closed.connect(func(reason: String, _text: String) -> void: _seen.closed = reason)
		_room.event_echo.connect(func(it: Tavern.MEcho) -> void:
			_events.append(Driver.text_of([it.text, it.ratio, it.big, it.exact, it.flag, _cards_of(it.cards)])))
	return result.error


# So many UUIDs fit a ticket only if they are packed.
func _queue(queue: String) -> void:
	var blocked := range(30).map(func(i: int) -> String: return "00000000-0000-0000-0000-%012d" % i)
	var result := await client.tickets.find_match(Tavern, [queue], {blocked = blocked})
	_seen.merge({ticket = result.error.code} if result.error else {matched = result.value.id}, true)


func _view_of(seat: int) -> String:
	return "%d@%d[%s]" % [seat, _room.state.guests[seat].x, _cards_of(_room.state.guests[seat].hand)]


static func _cards_of(cards: Variant) -> String:
	return ",".join(cards.map(func(it: RefCounted) -> String: return it.suit + str(it.rank))) if cards else ""


static func _card(suit: String, rank: int) -> RefCounted:
	var card := Tavern.MCard.new()
	card.suit = suit
	card.rank = rank
	return card


static func _seats_of(rooms: Array, id: String) -> String:
	var index: int = Driver.pick(rooms, "id").find(int(id))
	return "" if index < 0 else "{seats_taken}/{seats_max}".format(rooms[index])


static func _shape_with(field: String) -> Shape:
	return Shape.parse("record 1 state - record 1 " + field.replace(",", " "))


# Returns the types of Tavern with another field in place of the tiles.
static func _with_field(field: String) -> GDScript:
	var source := (Tavern as GDScript).source_code.replace("tiles -", field.replace(",", " "))
	return Driver.script_of(source.replace("tiles", field.get_slice(",", 0)))
