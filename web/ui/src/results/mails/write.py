"""Writes the samples of this folder with Python's own encoders. Run it in this folder.

Each link and each mail contains the released sample of a result.
"""

import html
import mailbox
import random
from email.message import EmailMessage
from pathlib import Path
from urllib.parse import quote, urlencode

ROOT = Path(__file__).resolve().parents[6]
LINK = "https://example.org/raft/" + (ROOT / "tests/released/data/result-links/0.1.2-early.txt").read_text().strip()


def safe_links(link):
    return "https://eur01.safelinks.protection.outlook.com/?" + urlencode({"url": link, "data": "05|02", "reserved": 0})


def proofpoint_v2(link):
    escaped = quote(link).replace("-", "%2D").replace("_", "%5F").replace("%", "-").replace("/", "_")
    return f"https://urldefense.proofpoint.com/v2/url?u={escaped}&d=DwMFaQ&e="


def proofpoint_v3(link):
    return f"https://urldefense.com/v3/__{link.replace('#', '*')}__;Iw!!a!b$"


def mail(text, encoding, charset="utf-8"):
    message = EmailMessage()
    message["From"] = "Étudiant <student@example.org>"
    message["Subject"] = "Résultat"
    message.set_content(f"Voilà mon résultat : {text}\nMerci\n", cte=encoding, charset=charset)
    return message


def mails():
    yield mail(LINK, "base64", "latin-1")
    yield mail(proofpoint_v3(LINK), "quoted-printable")

    for encoding in ["quoted-printable", "base64"]:
        message = mail(safe_links(LINK), encoding)
        page = f'<style>p\n{{margin:0}}</style><a href="{html.escape(safe_links(LINK))}">{LINK}</a>\n'
        message.add_alternative(page + '<a href="https://example.org/">University</a>', subtype="html", cte=encoding)
        message.add_attachment(b'\x89PNG\n{"', maintype="image", subtype="png")
        yield message

    message = mail("voir le fichier", "8bit")
    attached = bytes(mail(proofpoint_v2(LINK), "base64"))
    message.add_attachment(attached, maintype="application", subtype="octet-stream", filename="result.eml")
    yield message


links = [
    LINK,
    safe_links(LINK),
    proofpoint_v2(LINK),
    proofpoint_v3(LINK),
    safe_links(proofpoint_v3(LINK)),
    proofpoint_v2(safe_links(LINK)),
    f"https://www.google.com/url?q={quote(LINK, safe=':/')}&sa=D",
]
Path("links.txt").write_text("\n".join(links) + "\n")

# The boundaries of parts are random.
random.seed(1)
Path("mails.mbox").unlink(missing_ok=True)
box = mailbox.mbox("mails.mbox")
for message in mails():
    box.add(b"From - Thu Jan  1 00:00:00 1970\n" + bytes(message))
box.close()
