"""The operator asks zk1 about changes that came through other servers."""

import incidents
from checks import expect
from production import Ensemble
from runbook import Runbook


def diffs(ensemble: Ensemble) -> None:
    ensemble.load.await_progress()
    changes = ensemble.paddock("history /app/values/zk2/json --limit 1")
    changes.has(f"from {ensemble['app'].address}", ensemble.security.acl_id("app"), r'^ +-.*"round": ?\d+', r'^ +\+.*"round": ?\d+')
    ensemble.load.await_progress()
    since = changes.find(r"^(\d{4}-\S+)")
    changes = ensemble["zk2"].run(f"bin/paddock history /app/values/zk3/binary --since {since} --limit 1").has(f"from {ensemble['app'].address}")
    expect(changes.find(r"^ +-(.+)") != changes.find(r"^ +\+(.+)"), f"The diff shows no change:\n{changes}")


def deleted_by_mistake(ensemble: Ensemble, runbook: Runbook) -> None:
    operator, server = ensemble["operator"], f"--server {ensemble.address('zk1')}"
    session = incidents.delete_subtree(ensemble, via="zk3")
    found = runbook.run(operator, "history /app --deletes", add=server)
    expect(found.find(r"session (0x\w+)") == session, f"The first entry is not that of session {session}:\n{found}")
    found.has(f"{session} +from {ensemble['batch'].address}.*{ensemble.security.acl_id('batch')}")
    order, zxid = f"{incidents.ORDERS}/order-7", found.find(r"zxid (0x\w+)")
    runbook.run(operator, "--exact", {"/app/config": order}, server).has(f"session {session}")
    runbook.run(operator, "--session", {"0x100004a2b3c0007": session}, server).has(f"zxid {zxid} ", f"delete {order}$").lacks("/app/locks")

    values = {"/app": incidents.ORDERS, "0x200000009": zxid}
    runbook.run(operator, "restore-subtree", values, server).has(rf"\b{incidents.ORDER_COUNT + 1}\b")
    runbook.run(operator, "--apply", values, server)
    restored = ensemble.shell(f"stat {incidents.ORDERS}", f"get {order}", f"getAcl {order}", f"deleteall {incidents.ORDERS}", on="app")
    restored.has(f"numChildren = {incidents.ORDER_COUNT}$", '"amount":7', ensemble.security.acl_id("batch").partition(":")[2])
