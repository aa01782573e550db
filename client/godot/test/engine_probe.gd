extends SceneTree
# An engine server that uses each method for its first player, and prints the outcomes. Its argument is a file that gets
# the pass of that player.

const EngineServer := preload("res://addons/muster/engine_server.gd")

var _muster := EngineServer.new()


func _initialize() -> void:
	Engine.max_fps = 60
	root.add_child(_muster)
	_muster.allocated.connect(func(instance: Dictionary) -> void: print("seats %d" % instance.seats))
	_muster.player_seated.connect(_play)
	_muster.player_left.connect(func(player: Dictionary) -> void: print("left ", player.name))
	_muster.ended.connect(_end)
	await _muster.mark_ready()


func _play(player: Dictionary) -> void:
	var file := OS.get_cmdline_user_args()[0]
	while not FileAccess.file_exists(file):
		await process_frame
	print((await _muster.check_pass("guess")).error.to_pascal_case())
	print("checked ", (await _muster.check_pass(FileAccess.get_file_as_string(file))).value.name)
	for repeat in 2:
		print("loot ", (await _muster.call_service("counts.loot", {weapon = "axe"}, player.id, "chest")).value)
	print("declined ", (await _muster.call_service("counts.loot", {weapon = ""}, player.id)).message)
	await _muster.change_room({isLocked = true})
	await _muster.report_players({player.id: 1})
	await _muster.report_teams({1: 2}, {player.id: 2})
	await _muster.report_leaver(player.id, "bye")


func _end() -> void:
	print("ended")
	await _muster.shut_down()
