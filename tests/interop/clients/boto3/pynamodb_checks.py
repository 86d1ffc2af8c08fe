"""Checks with PynamoDB. The argument is the URL of a node."""

from datetime import timedelta

from conversation import answer, ask, equal, eventually, member, raised
from pynamodb import attributes
from pynamodb.connection import Connection
from pynamodb.exceptions import PutError, TransactWriteError
from pynamodb.indexes import AllProjection, GlobalSecondaryIndex, IncludeProjection, LocalSecondaryIndex
from pynamodb.models import Model
from pynamodb.transactions import TransactGet, TransactWrite


class ByAuthor(GlobalSecondaryIndex):
    class Meta:
        projection = IncludeProjection(["views"])
        read_capacity_units = write_capacity_units = 1

    author = attributes.UnicodeAttribute(hash_key=True)
    number = attributes.NumberAttribute(range_key=True)


class ByViews(LocalSecondaryIndex):
    class Meta:
        projection = AllProjection()

    forum = attributes.UnicodeAttribute(hash_key=True)
    views = attributes.NumberAttribute(range_key=True)


def model(name, url=member.geturl()):
    """A model whose table exists."""

    class Post(Model):
        class Meta:
            table_name = name
            host = url
            read_capacity_units = write_capacity_units = 1
            tags = {"team": "a"}

        forum = attributes.UnicodeAttribute(hash_key=True)
        number = attributes.NumberAttribute(range_key=True)
        author = attributes.UnicodeAttribute(null=True)
        views = attributes.NumberAttribute(default=0)
        body = attributes.BinaryAttribute(null=True, legacy_encoding=False)
        labels = attributes.UnicodeSetAttribute(null=True)
        replies = attributes.ListAttribute(default=list)
        details = attributes.MapAttribute(default=dict)
        expires = attributes.TTLAttribute(null=True)
        version = attributes.VersionAttribute()
        by_author = ByAuthor()
        by_views = ByViews()

    if not Post.exists():
        Post.create_table(wait=True)
    return Post


def models():
    Post = model("models")
    post = Post("news", 1, body=b"\x00\xff", labels={"a", "b"}, details={"draft": True}, expires=timedelta(hours=1))
    post.save(condition=Post.number.does_not_exist())
    equal(Post.get("news", 1, consistent_read=True).serialize()["body"], {"B": b"\x00\xff"})
    actions = [Post.views.add(2), Post.labels.delete({"a"}), Post.replies.set(Post.replies.append(["hi"])), Post.body.remove()]
    post.update([*actions, Post.details["draft"].set(False), Post.author.set(Post.author | "ann")], Post.labels.contains("a"))
    equal([post.views, post.labels, post.replies, post.body], [2, {"b"}, ["hi"], None])
    equal([post.details["draft"], post.author, post.version], [False, "ann", 2])
    post.delete()
    raised(Post.DoesNotExist, lambda: Post.get("news", 1, consistent_read=True))
    Post.delete_table()
    equal(Post.exists(), False)


def versions():
    Post = model("versions")
    Post("news", 1).save()
    first, second = [Post.get("news", 1, consistent_read=True) for _ in range(2)]
    first.save()
    equal(raised(PutError, second.save).cause_response_code, "ConditionalCheckFailedException")
    second.refresh(consistent_read=True)
    second.save()
    equal(second.version, 3)


def indexes():
    Post = model("indexes")
    for number in range(10):
        Post("news", number, views=100 - number, author="ann" if number % 2 else None, labels={"a"}).save()
    popular = Post.by_views.query("news", Post.views > 96, consistent_read=True, page_size=2)
    equal([(post.number, post.labels) for post in popular], [(number, {"a"}) for number in [3, 2, 1, 0]])
    eventually(lambda: Post.by_author.count("ann"), 5)
    latest = Post.by_author.query("ann", scan_index_forward=False, limit=2)
    equal([(post.number, post.views, post.labels) for post in latest], [(9, 91, None), (7, 93, None)])
    rest = Post.by_author.query("ann", scan_index_forward=False, last_evaluated_key=latest.last_evaluated_key)
    equal([post.number for post in rest], [5, 3, 1])


def transactions():
    Post = model("transactions")
    connection = Connection(host=member.geturl())
    counter = Post("news", 0)
    counter.save()

    def publish():
        with TransactWrite(connection=connection) as transaction:
            transaction.condition_check(Post, "closed", 0, condition=Post.forum.does_not_exist())
            transaction.save(Post("news", 1, author="ann"))
            transaction.update(counter, actions=[Post.views.add(1)])

    publish()
    reasons = raised(TransactWriteError, publish).cancellation_reasons
    equal([reason and reason.code for reason in reasons], [None, "ConditionalCheckFailed", None])
    with TransactGet(connection=connection) as transaction:
        counted, published = [transaction.get(Post, "news", number) for number in range(2)]
    equal([counted.get().views, published.get().author], [1, "ann"])


def failover():
    def write(Post, numbers):
        with Post.batch_write() as batch:
            for number in numbers:
                batch.save(Post("news", number, author="ann", views=number % 3, body=b"x" * 2000))

    write(model("large"), range(100))
    Post = model("large", ask("kill", "large"))
    write(Post, range(100, 150))
    equal([post.number for post in Post.query("news", consistent_read=True, page_size=20)], [*range(150)])
    unread = Post.scan(Post.views == 0, consistent_read=True, page_size=20, rate_limit=10_000)
    equal(sorted(post.number for post in unread), [*range(0, 150, 3)])
    equal(sorted(post.number for post in Post.batch_get([("news", n) for n in range(160)], consistent_read=True)), [*range(150)])
    eventually(lambda: Post.by_author.count("ann"), 150)


answer(lambda name: globals()[name]())
