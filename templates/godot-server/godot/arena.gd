extends Node2D
## The game: each player steers a disc to the coin. The server moves the discs, and the clients draw them.

signal won(seat: int)

const SIZE := Vector2(640, 400)
const SPEED := 400.0
const REACH := 24.0
const POINTS_TO_WIN := 5
const COLOURS := [Color.SKY_BLUE, Color.SALMON]

var places := PackedVector2Array([Vector2(120, 200), Vector2(520, 200)])
var points := PackedInt32Array([0, 0])
var coin := SIZE / 2
## Only the server has these two: the seat of each peer, and whether the discs move.
var seats: Dictionary[int, int] = {}
var is_running := false

var _directions := PackedVector2Array([Vector2.ZERO, Vector2.ZERO])


func _physics_process(delta: float) -> void:
	for seat in places.size() if is_running else 0:
		places[seat] = (places[seat] + _directions[seat] * SPEED * delta).clamp(Vector2.ZERO, SIZE)
		if places[seat].distance_to(coin) < REACH:
			coin = Vector2(randf(), randf()) * SIZE
			points[seat] += 1
			if points[seat] == POINTS_TO_WIN:
				won.emit(seat)
	for peer in seats:
		_show.rpc_id(peer, places, points, coin)


func _draw() -> void:
	draw_circle(coin, 8, Color.GOLD)
	for seat in places.size():
		draw_circle(places[seat], 16, COLOURS[seat])
		draw_char(ThemeDB.fallback_font, places[seat] + Vector2(-5, 6), str(points[seat]), 16, Color.BLACK)


@rpc("any_peer", "unreliable_ordered")
func steer(direction: Vector2) -> void:
	var peer := multiplayer.get_remote_sender_id()
	if peer in seats and direction.is_finite():
		_directions[seats[peer]] = direction.limit_length()


@rpc("authority", "unreliable_ordered")
func _show(new_places: PackedVector2Array, new_points: PackedInt32Array, new_coin: Vector2) -> void:
	places = new_places
	points = new_points
	coin = new_coin
	queue_redraw()
