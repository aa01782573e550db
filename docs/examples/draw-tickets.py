"""Prints tickets for roles.json: python3 draw-tickets.py TICKETS PER_SECOND PERCENT_OF_DAMAGE

The rules want 40 % damage players. One ticket in ten is a party of two or three.
"""
import json
import random
import sys

count, per_second, damage = map(int, sys.argv[1:])
regions = ['eu', 'us', 'ap']
weights = [(100 - damage) / 3, (100 - damage) * 2 / 3, damage]
random.seed(1)


def player(skill, home):
    role = random.choices(['tank', 'healer', 'damage'], weights)[0]
    return {'attributes': {'skill': round(random.gauss(skill, 50)), 'role': role},
            'latencies': {it: random.randint(10, 70) if it == home else random.randint(80, 220) for it in regions}}


def ticket(index):
    skill, home = random.gauss(1500, 300), random.choice(regions)
    size = random.choices([1, 2, 3], [90, 7, 3])[0]
    return {'at': index / per_second, 'players': [player(skill, home) for _ in range(size)]}


json.dump([ticket(index) for index in range(count)], sys.stdout)
