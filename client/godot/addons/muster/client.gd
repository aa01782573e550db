class_name MusterClient
extends Node
## One player of a Muster server.
##
## Make this script an autoload, so that the login outlasts a change of the scene. The client works in each frame, also
## while the tree is paused or the time scale is 0. Its facets and their signals outlast a login. Freeing it is like
## [method close], and ends each awaited call with an error. When the game quits, no node gets a signal.

## The player is logged in, or back after [signal reconnecting].
signal connected
## The connection is lost. The client returns by itself; calls and inputs wait meanwhile.
signal reconnecting(cause: MusterError)
## The login has ended or failed for good. The client can log in again.
signal closed(cause: MusterError)
## Has the flags is_game_node_silent, is_game_paused, is_store_away and is_world_away.
signal outages_changed(outages: Dictionary)
## A file of balance data has changed since [method config] has given it. Read it again, and show the new prices.
signal config_changed(data_name: String)

enum Status { CLOSED, CONNECTING, ONLINE, RECONNECTING }
enum Transport { WEB_SOCKET, UDP }

const Account := preload("accounts/account.gd")
const Chat := preload("social/chat.gd")
const ChatReader := preload("social/chat_reader.gd")
const Friends := preload("social/friends.gd")
const Guild := preload("social/guild.gd")
const Leaderboards := preload("social/leaderboards.gd")
const Party := preload("social/party.gd")
const Profiles := preload("accounts/profiles.gd")
const Rooms := preload("rooms/rooms.gd")
const RoomWatch := preload("rooms/room_watch.gd")
const Services := preload("services/services.gd")
const Store := preload("accounts/store.gd")
const Tickets := preload("rooms/tickets.gd")
const _BrowserTimer := preload("session/browser_timer.gd")
const _Configs := preload("session/configs.gd")
const _Seating := preload("rooms/seating.gd")
const _Session := preload("session/session.gd")
const _Storage := preload("session/storage.gd")

## The addresses of one or more session nodes, with ws:// or wss://. The default is that of [code]muster dev[/code].
@export var urls := PackedStringArray(["ws://127.0.0.1:20234/"])
## The folder in user://muster that keeps the logins, and the only proof of a guest. Empty stores nothing.
@export var profile := "default"
## In a debug build on a desktop, each further running copy of the game has its own logins, and so is another player.
@export var separates_debug_copies := true
## False keeps play on the WebSocket, also where the node offers UDP.
@export var uses_datagrams := true
## The region that the player prefers to the nearest one, as long as it replies. A login reads it.
@export var pinned_region := ""
## For wss:// with an own authority. A web export leaves this to the browser.
var tls_options: TLSOptions

var account: Account
var profiles: Profiles
var store: Store
var services: Services
var rooms: Rooms
var tickets: Tickets
var party: Party
var chat: Chat
var friends: Friends
var guild: Guild
var leaderboards: Leaderboards

var status: Status:
	get:
		if not _session.is_open:
			return Status.CLOSED
		return Status.ONLINE if _session.is_online else Status.RECONNECTING if user_id else Status.CONNECTING
## Identifies the player until it logs out; 0 without a login.
var user_id: int:
	get: return _session.user_id
var player_name: String:
	get: return _session.login.name if _session.login else ""
## The addresses of the session nodes that the cluster has named last.
var session_nodes: PackedStringArray:
	get: return PackedStringArray(_session.connection.nodes.listed.keys())
## The round trip of the last heartbeat, with the wait for the next frame.
var round_trip_ms: float:
	get: return _session.connection.round_trip_ms
## The region of the present session node; empty if it has none.
var region: String:
	get: return _session.connection.nodes.region
## The round trip to each region that has replied in milliseconds, nearest first, with the wait for the next frame.
var latencies: Dictionary[String, int]:
	get: return _session.connection.nodes.regions.latencies(region, round_trip_ms)
## The present Unix time of the session node.
var server_ms: int:
	get: return _session.connection.server_ms()
## The way on which play travels now. It changes by itself, and loses nothing then.
var transport: Transport:
	get:
		var udp := _session.connection.udp
		return Transport.UDP if udp and udp.path.is_up else Transport.WEB_SOCKET
## The recent loss of datagrams in the worse direction, from 0 to 1.
var loss: float:
	get: return _session.connection.udp.path.loss() if _session.connection.udp else 0.0

var _session := _Session.new()
var _seating := _Seating.new(_session)
var _configs := _Configs.new(_session, _seating.versions, config_changed)
var _browser_timer: _BrowserTimer
var _outages := {}
var _is_freed := false


func _init() -> void:
	account = Account.new(_session)
	profiles = Profiles.new(_session)
	store = Store.new(_session)
	services = Services.new(_session, _configs)
	rooms = Rooms.new(_seating)
	tickets = Tickets.new(_seating)
	party = Party.new(_seating, tickets)
	chat = Chat.new(_session)
	friends = Friends.new(_session)
	guild = Guild.new(_session)
	leaderboards = Leaderboards.new(_session)
	_session.came_online.connect(_session.loop.emit.bind(connected))
	_session.went_offline.connect(_pass_on.bind(reconnecting))
	_session.ended.connect(_pass_on.bind(closed))
	_session.received.connect(_on_message)
	# The tree may not exist yet.
	_poll_each_frame.call_deferred()
	if OS.has_feature("web"):
		_browser_timer = _BrowserTimer.new(JavaScriptBridge, _session.poll)


func _notification(what: int) -> void:
	if what == NOTIFICATION_PREDELETE:
		_is_freed = true
		close()
		var tree := Engine.get_main_loop() as SceneTree
		if not (tree and tree.root and tree.root.is_inside_tree()):
			# The game quits. A listener would find no tree, which crashes a release build.
			_session.loop.disconnect_nodes()
		_session.loop.run_posted(false)


## Connects and logs in. From then on the client reconnects by itself. Gives ALREADY_LOGGED_IN unless it is closed.
func log_in(auth: MusterAuth) -> MusterResult:
	if _session.is_open or _is_freed:
		return MusterResult._refused("NOT_LOGGED_IN" if _is_freed else "ALREADY_LOGGED_IN")
	if not auth or urls.is_empty() or not Array(urls).all(_Session.Connection.NativeSocket.parse):
		return MusterResult._refused("VALUE_INVALID", "A login needs a MusterAuth, and urls such as wss://host:port/")
	var login := _Session.Login.new(auth, _Storage.new(profile, separates_debug_copies and OS.is_debug_build()))
	if login.error:
		return MusterResult.new(null, login.error)
	_session.connection.takes_datagrams = uses_datagrams
	_session.connection.nodes.regions.pinned = pinned_region
	_session.connection.tls = tls_options
	return await _session.open(urls, login).wait()


## Mails a code for [method MusterAuth.password_reset], if an account has the address. The client must be closed.
func request_password_reset(address: String) -> MusterResult:
	var result := await log_in(MusterAuth._of({kind = "EMAIL", reset = "ASK", subject = address}))
	return MusterResult.new() if result._has("MAIL_SENT") else result


## Frees the seat, ends the user and forgets the token. The game gets all earlier inputs first. Await it before the next
## login.
func log_out() -> void:
	await _session.log_out()


## Ends the connection without a logout. The player keeps its seat and its ticket for the grace time.
func close() -> void:
	_session.end(MusterError.new("NOT_LOGGED_IN", "The game has closed the client"))


## Keeps the connection during work that blocks the main thread; call it there about once a second. Signals and awaited
## calls continue afterwards.
func keep_alive() -> void:
	_session.poll(false)


## Drops the connection as a failing network would, to test a game.
func interrupt() -> void:
	_session.interrupt()


## Gives the public part of balance data as parsed JSON, with its own keys and with floats. Data that services read is
## of the current version. Other data is of the version of the player's seat, or else of that for new rooms.
## From then on, a call of a service that reads other contents of this file is refused with CONFIG_CHANGED.
func config(game: Variant, data_name: String) -> MusterResult:
	return (await _configs.hand_out(game, data_name))._parsed()


## Sends a plain message of the protocol by its retry rule, and gives its reply.
func request(message: String, values := {}) -> MusterResult:
	var since: int = _Session.Tables.RULES.get(message, {}).get("plain_since", -1)
	# An older node would refuse the message without its number.
	if since < 0 or since > _session.schema_version:
		return MusterResult._refused("TEMPLATE_UNKNOWN")
	return await _session.request(message, values)


# Unlike _process, this signal also comes while the node is paused, disabled or outside the tree.
func _poll_each_frame() -> void:
	(Engine.get_main_loop() as SceneTree).process_frame.connect(_session.poll)


func _pass_on(cause: MusterError, event: Signal) -> void:
	if cause.code != "MAIL_SENT":
		_session.loop.emit(event, [cause])


func _on_message(message: String, fields: Dictionary) -> void:
	if message == "Outages":
		_outages = fields
		_session.loop.emit(outages_changed, [fields.duplicate()])
	elif message == "Welcome" and true in _outages.values():
		# A new connection begins without outages, and no message says so.
		for key: String in _outages:
			_outages[key] = false
		_on_message("Outages", _outages)
