# SPDX-License-Identifier: LGPL-2.1-or-later
"""What can be checked in the pages without a node."""

import re
import subprocess

import yaml

from hosts import harness
from page import PAGES, PART, ROOT, Page, blocks_of, files_of


def test_the_first_screen_of_the_readme_has_its_commands():
    first_screen = "\n".join((ROOT / "README.md").read_text().splitlines()[:30])
    for command in "tools/quickstart", "tools/test", "sudo tools/package":
        assert f"\n{command} " in first_screen, command


def test_the_first_release_replaces_each_build_of_the_image():
    tasks = (ROOT / "docs/development/releases.md").read_text().partition("\nAfter that release:")[2].partition("\n## ")[0]
    building = [path for path in PAGES
                if re.search(r"up -d --build|compose build|localhost/quptime", (ROOT / path).read_text())]
    assert building and "curl -fsSLO URL/compose.yaml" in tasks
    assert not [path for path in building if f"`{path}`" not in tasks], building


def test_the_readme_is_short_and_leads_to_the_rest():
    readme = (ROOT / "README.md").read_text()
    assert len(readme.splitlines()) <= 170
    for target in "docs/README.md", "docs/growing.md", "packaging/debian/changelog", "CONTRIBUTING.md":
        assert f"]({target})" in readme, target


def test_every_page_for_developers_is_listed():
    """test_manual.py does the same for the pages for users."""
    for path in (ROOT / "docs/development").glob("*.md"):
        assert f"]({path.relative_to(ROOT)})" in (ROOT / "CONTRIBUTING.md").read_text(), path


def test_no_page_assumes_the_folder_of_a_clone() -> None:
    """Compose names volumes and networks after the folder, and a release's compose.yaml can be in any."""
    project = yaml.safe_load((ROOT / "packaging/container/compose.yaml").read_text())
    prefixed = re.compile(rf"\bcontainer_({'|'.join(project['volumes'] | project['networks'])})\b")
    for path in PAGES:
        for paragraph in filter(prefixed.search, (ROOT / path).read_text().split("\n\n")):
            assert "the name of your directory" in paragraph, f"{path}: {paragraph}"


def test_traefik_gets_the_routes_and_the_network_of_caddy() -> None:
    override, _, sites = files_of("docs/web.md", "A proxy in a container")
    labelled, = files_of("docs/container-reference.md", "Labels for Traefik")
    services = yaml.safe_load(labelled)["services"]
    routes = re.findall(r"(\S+) {\s*reverse_proxy quptime-(\w+):(\d+)", sites)
    assert {service for _, service, _ in routes} == set(services)
    for host, service, port in routes:
        labels = {name.rpartition(".")[2]: value for name, value in services[service]["labels"].items()}
        assert (labels["rule"], labels["port"]) == (f"Host(`{host}`)", port)
    assert services["web"]["labels"]["traefik.docker.network"] == yaml.safe_load(override)["networks"]["pages"]["name"]


def test_no_block_removes_checks_or_packages():
    removal = re.compile(r"apply --replace(?!.*--dry-run)|check remove|node reset|rm -r.* /(etc|var/lib)/quptime"
                         r"|apt-get (remove|purge|install(?!.*--no-remove))")
    found = [(path, block.section) for path in PAGES for block in blocks_of(path) if removal.search(block.text)]
    assert not found, found


def test_no_recipe_adds_a_name_of_the_readme():
    def added(path):
        text = "".join(block.text for block in blocks_of(path) if "quctl init" not in block.text)
        return set(re.findall(r"(?m)^quctl (check|alert|page) add (?:\S+ --name |[a-z]+ )?(\w[\w-]*)", text))

    taken = added("README.md")
    assert {("check", "website"), ("check", "backup"), ("alert", "ops"), ("page", "public")} <= taken, taken
    for path in set(PAGES) - {"README.md"}:
        assert not added(path) & taken, (path, added(path) & taken)


def test_each_page_with_commands_has_a_test():
    tests = "".join(path.read_text() for path in (ROOT / "tests" / "pages").glob("*.py"))
    for path in set(PAGES) - {"docs/dbus.md", "docs/cockpit.md"}:  # test_busctl.py and tests/cockpit/ run these
        assert not Page(path).left or f'Page("{path}") as ' in tests, path
        assert not re.search("```(console|bash|shell)", (ROOT / path).read_text()), f'{path}: use "sh" for commands'


def test_commands_within_sentences_exist():
    def help_of(*verb):
        return subprocess.run([harness.QUCTL, *verb, "--help"], capture_output=True, text=True, check=True).stdout

    general = help_of()
    for path in PAGES:
        for verb, rest in set(re.findall(r"`quctl((?:\s[a-z][a-z-]*)+)([^`]*)`", (ROOT / path).read_text())):
            known = re.findall(r"--[a-z-]+", general + help_of(*verb.split()))
            assert set(re.findall(r"--[a-z-]+", rest)) <= set(known), f"{path}: quctl{verb}{rest}"


def test_the_templates_of_the_guide_change_only_down() -> None:
    subject, body = files_of("docs/notifications.md", "Change the text of a message")

    def render(*options: str) -> str:
        done = subprocess.run([harness.QUCTL, "alert", "render", f"--subject={subject}", f"--body={body}", *options],
                              capture_output=True, text=True, check=True)
        assert not done.stderr, done.stderr
        return done.stdout

    assert re.match(r"Subject: Outage: homepage\n\nhomepage is down.\nCause: status 503.*\nTarget: https:.*\nSince: \d",
                    render()), render()
    assert render("--event=recovered").startswith("Subject: RECOVERED homepage\n")
    for kind in "smtp", "discord":
        recovered = render("--event=recovered", f"--type={kind}")
        assert "RECOVERED homepage" in recovered and "Cause" not in recovered, recovered


def test_the_example_of_words_changes_phrases_that_exist() -> None:
    example, = files_of("docs/status-page.md", "Change a word, or add a language")
    english, = ROOT.glob("src/**/en.txt")
    built_in = example.replace("Offline", "Down").replace("offline", "down").splitlines()
    assert built_in and set(built_in) <= set(english.read_text().splitlines()), built_in


def test_links_have_a_target():
    def anchors(path):
        return [re.sub(r"[^\w -]", "", part["heading"].lower()).replace(" ", "-")
                for part in PART.finditer(path.read_text()) if part["heading"]]

    broken = []
    for path in [*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md"), *(ROOT / "src").rglob("README.md"),
                 *ROOT.glob("t*/README.md"), *ROOT.glob("tests/*/README.md")]:
        for name, anchor in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", path.read_text()):
            target = path.parent / (name or path.name)
            if not target.exists() or (anchor and anchor not in anchors(target)):
                broken.append(f"{path.relative_to(ROOT)}: {name}#{anchor}")
    assert not broken, broken


def test_the_pages_link_only_to_files_that_each_manual_has():
    """The browser's manual has no file of the source. The packages install the changelog beside their manuals."""
    outside = [(path, name) for path in set(PAGES) - {"README.md", "docs/README.md"}
               for name in re.findall(r"\]\((?!https?:)([^)#]+)", (ROOT / path).read_text())
               if not re.fullmatch(r"[\w-]+\.(md|png)|\.\./packaging/debian/changelog", name)]
    assert not outside, outside


def test_each_page_with_quctl_says_how_to_run_it_with_docker():
    hint = ("With Docker, put `docker exec -it quptime` before each `quctl` command, "
            "and read [Use the shell](containers.md#use-the-shell) before you use files or pipes.")
    for_packages = {"cockpit", "dbus", "deployment", "installation", "plugins", "sites"}
    with_their_own_steps = {"README", "container-reference", "containers", "growing", "single-sign-on", "web"}
    lacking = [path for path in PAGES if (ROOT / path).stem not in for_packages | with_their_own_steps
               and any(re.search(r"(?m)^quctl ", block.text) for block in blocks_of(path))
               and hint not in (ROOT / path).read_text()]
    assert not lacking, lacking


def test_the_pages_use_each_of_the_terms():
    terms = (ROOT / "docs/overview.md").read_text().partition("\n## Terms\n")[2].partition("\n## ")[0]
    text = " ".join(word for path in PAGES if path != "docs/overview.md" for word in (ROOT / path).read_text().lower().split())
    unused = [term for term in re.findall(r"\*\*(.+?)\*\*", terms) if not re.search(rf"\b{term.lower()}", text)]
    assert "**node**" in terms and not unused, unused


def title_of(preset):
    link = f"[{preset['title']}]({preset['docs']})." if preset["docs"].startswith("https:") else f"{preset['title']}."
    return (link + (" Opens and resolves incidents." if preset.get("per_incident") else "")
            + (" Hides duplicates." if preset.get("repeat") == "merged" else ""))


def test_each_service_has_a_section_and_its_options_in_the_help():
    services = (ROOT / "docs/channels.md").read_text().partition("\n## Built-in services\n")[2].partition("\n## ")[0]
    sections = dict(part.split("\n\n", 1) for part in services.split("\n### ")[1:])
    presets = {path.stem: yaml.safe_load(path.read_text()) for path in (ROOT / "src/presets").glob("*.yaml")}
    assert list(sections) == sorted(presets)
    for name, preset in presets.items():
        assert sections[name].splitlines()[0] == title_of(preset), title_of(preset)
        usage = "".join(subprocess.check_output([harness.QUCTL, "alert", "add", name, "-h"], text=True).split())
        for key, field in preset["fields"].items():
            assert f"--{key.replace('_', '-')}" in usage and field["help"].replace(" ", "") in usage, (name, key, usage)


if __name__ == "__main__":
    harness.main(globals())
