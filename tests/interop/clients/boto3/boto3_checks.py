"""Checks with boto3's client and resource. The argument is the URL of a node."""

import time
from decimal import Decimal

import boto3
from boto3.dynamodb.conditions import Attr, Key
from boto3.dynamodb.types import Binary
from botocore.exceptions import ClientError
from conversation import answer, ask, equal, eventually, member, raised

client = boto3.client("dynamodb", endpoint_url=member.geturl())
resource = boto3.resource("dynamodb", endpoint_url=member.geturl())


def key_schema(partition, sort):
    return [{"AttributeName": partition, "KeyType": "HASH"}, {"AttributeName": sort, "KeyType": "RANGE"}]


def create(name):
    types = {"owner": "S", "id": "N", "colour": "S"}
    table = resource.create_table(
        TableName=name,
        BillingMode="PAY_PER_REQUEST",
        AttributeDefinitions=[{"AttributeName": each, "AttributeType": kind} for each, kind in types.items()],
        KeySchema=key_schema("owner", "id"),
        GlobalSecondaryIndexes=[
            {"IndexName": "by-colour", "KeySchema": key_schema("colour", "id"), "Projection": {"ProjectionType": "KEYS_ONLY"}}
        ],
    )
    table.wait_until_exists()
    return table


def tables():
    first, second = create("first"), create("second")
    equal([page["TableNames"] for page in client.get_paginator("list_tables").paginate(Limit=1)], [["first"], ["second"]])
    raised(client.exceptions.ResourceInUseException, lambda: create("first"))
    for number in range(3):
        first.put_item(Item={"owner": "ann", "id": number})
    eventually(lambda: resource.Table("first").item_count, 3)
    equal(abs(first.creation_date_time.timestamp() - time.time()) < 600, True)
    throughput = {"ReadCapacityUnits": 3, "WriteCapacityUnits": 4}
    index = {"Update": {"IndexName": "by-colour", "ProvisionedThroughput": throughput}}
    second.update(BillingMode="PROVISIONED", ProvisionedThroughput=throughput, GlobalSecondaryIndexUpdates=[index])
    second.reload()
    equal(second.provisioned_throughput["WriteCapacityUnits"], 4)
    first.delete()
    first.wait_until_not_exists()
    raised(client.exceptions.ResourceNotFoundException, lambda: first.get_item(Key={"owner": "ann", "id": 0}, ConsistentRead=True))
    equal(create("first").scan(ConsistentRead=True)["Items"], [])


def values():
    table = create("values")
    key = {"owner": "zoë 🙂", "id": Decimal("9" * 38)}
    item = {
        **key,
        "numbers": {Decimal("1E-128"), Decimal("-1E+30"), Decimal("0.1")},
        "texts": {"", "\x00"},
        "blobs": {Binary(b"\x00"), Binary(b"\xff")},
        "__proto__": {"list": [None, True, Binary(b""), [], {}]},
    }
    table.put_item(Item=item)
    equal(table.get_item(Key=key, ConsistentRead=True)["Item"], item)
    large = {**key, "text": "x" * 409_000}
    equal(table.put_item(Item=large, ReturnValues="ALL_OLD")["Attributes"], item)
    read = table.get_item(Key=key, ConsistentRead=True, ReturnConsumedCapacity="TOTAL")
    equal([read["Item"] == large, read["ConsumedCapacity"]["CapacityUnits"]], [True, 100])
    refusal = raised(ClientError, lambda: table.put_item(Item={**key, "text": "x" * 409_600})).response["Error"]
    equal(refusal, {"Code": "ValidationException", "Message": "Item size has exceeded the maximum allowed size"})


def conditions():
    table = create("conditions")
    key = {"owner": "ann", "id": 1}
    table.put_item(Item={**key, "title": "report", "tags": {"a"}, "stats": {"views": 1}}, ConditionExpression=Attr("id").not_exists())
    holds = Attr("title").begins_with("rep") & Attr("tags").contains("a") & Attr("stats.views").between(1, 2)
    holds &= ~Attr("title").is_in(["x", "y"]) & (Attr("tags").size().gt(5) | Attr("stats").attribute_type("M"))

    def view():
        return table.update_item(
            Key=key,
            UpdateExpression="SET stats.#v = stats.#v + :two, since = if_not_exists(since, :two)",
            ConditionExpression=holds,
            ExpressionAttributeNames={"#v": "views"},
            ExpressionAttributeValues={":two": 2},
            ReturnValues="UPDATED_NEW",
            ReturnValuesOnConditionCheckFailure="ALL_OLD",
        )

    equal(view()["Attributes"], {"stats": {"views": 3}, "since": 2})
    failed = resource.meta.client.exceptions.ConditionalCheckFailedException
    equal(raised(failed, view).response["Item"]["since"], {"N": "2"})
    raised(failed, lambda: table.delete_item(Key=key, ConditionExpression=Attr("since").ne(2)))
    table.delete_item(Key=key, ConditionExpression=Attr("since").eq(2))
    equal("Item" in table.get_item(Key=key, ConsistentRead=True), False)


def transactions():
    names = [create(name).name for name in ["left", "right"]]
    keys = [{"owner": {"S": "ann"}, "id": {"N": str(number)}} for number in range(50)]
    places = [(name, key) for name in names for key in keys]
    puts = [{"Put": {"TableName": name, "Item": key, "ConditionExpression": "attribute_not_exists(id)"}} for name, key in places]
    gets = [{"Get": {"TableName": name, "Key": key}} for name, key in places]
    client.transact_write_items(TransactItems=puts[-1:])
    cancelled = raised(client.exceptions.TransactionCanceledException, lambda: client.transact_write_items(TransactItems=puts))
    equal([reason["Code"] for reason in cancelled.response["CancellationReasons"]], ["None"] * 99 + ["ConditionalCheckFailed"])
    equal(client.transact_get_items(TransactItems=gets)["Responses"], [{}] * 99 + [{"Item": keys[-1]}])
    client.transact_write_items(TransactItems=puts[:-1])
    equal(client.transact_get_items(TransactItems=gets)["Responses"], [{"Item": key} for _, key in places])
    twice = raised(ClientError, lambda: client.transact_write_items(TransactItems=puts[:1] * 2))
    equal(twice.response["Error"]["Message"], "Transaction request cannot include multiple operations on one item")


def pages():
    table = create("pages")
    for number in range(15):
        table.put_item(Item={"owner": "ann", "id": number, "rank": number, "text": "x" * 100_000})
    query = {"KeyConditionExpression": Key("owner").eq("ann"), "FilterExpression": Attr("rank").gte(14), "ConsistentRead": True}
    first = table.query(**query)
    # Ten items are just below 1 MiB. DynamoDB's reference leaves open whether the item that crosses the limit is read.
    equal([first["Items"], first["ScannedCount"] in (10, 11)], [[], True])
    second = table.query(**query, ExclusiveStartKey=first["LastEvaluatedKey"])
    equal([second["Count"], first["ScannedCount"] + second["ScannedCount"], "LastEvaluatedKey" in second], [1, 15, False])


def expiry():
    table = create("expiry")
    client.update_time_to_live(TableName="expiry", TimeToLiveSpecification={"Enabled": True, "AttributeName": "expires"})
    now = int(time.time())
    for number, expires in enumerate([now + 3600, str(now - 1), now - 1]):
        table.put_item(Item={"owner": "ann", "id": number, "colour": "red", "expires": expires})
    eventually(lambda: [item["id"] for item in table.scan(ConsistentRead=True)["Items"]], [0, 1])
    eventually(lambda: [item["id"] for item in table.scan(IndexName="by-colour")["Items"]], [0, 1])


def failover():
    items = [{"owner": f"o{number % 5}", "id": number, "colour": "red", "text": "x" * 2000} for number in range(150)]

    def write(table, some):
        with table.batch_writer() as batch:
            for item in some:
                batch.put_item(Item=item)

    write(create("large"), items[:100])
    survivor = boto3.resource("dynamodb", endpoint_url=ask("kill", "large"))
    write(survivor.Table("large"), items[100:])

    def read(operation, **request):
        paginator = survivor.meta.client.get_paginator(operation)
        return [item for page in paginator.paginate(TableName="large", Limit=20, **request) for item in page["Items"]]

    scanned = [item for segment in range(4) for item in read("scan", Segment=segment, TotalSegments=4, ConsistentRead=True)]
    equal(sorted(scanned, key=lambda item: item["id"]) == items, True)
    red = Key("colour").eq("red") & Key("id").between(50, 120)
    eventually(lambda: [item["id"] for item in read("query", IndexName="by-colour", KeyConditionExpression=red)], [*range(50, 121)])
    keys = [{"owner": item["owner"], "id": item["id"]} for item in items[50:]]
    batch = survivor.batch_get_item(RequestItems={"large": {"Keys": keys, "ProjectionExpression": "id", "ConsistentRead": True}})
    equal([sorted(item["id"] for item in batch["Responses"]["large"]), batch["UnprocessedKeys"]], [[*range(50, 150)], {}])


answer(lambda name: globals()[name]())
