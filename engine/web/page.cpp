#include "engine/web/page.h"

#include "engine/web/film.h"
#include "engine/web/html.h"
#include "engine/web/playable.h"

#include <fmt/format.h>

namespace lightcone::web {

namespace {

std::string closingOf(const Storyboard& storyboard, const SiteNavigation& neighbours)
{
    const auto& own = storyboard.translations.pageTexts;
    std::string out;
    if (!storyboard.learned.empty()) {
        out += element("h2", own("What you have learned")) + "<ul>\n";
        for (const auto& text : storyboard.learned) {
            out += element("li", text);
        }
        out += "</ul>\n";
    }
    if (!storyboard.suggestions.empty()) {
        out += element("h2", own("Try it in Lightcone")) + "<ul>\n";
        for (const auto& suggestion : storyboard.suggestions) {
            out += "<li>" + escaped(suggestion.text);
            for (const auto& [name, text] : suggestion.details) {
                out += "<details>" + element("summary", name) + element("p", text) + "</details>";
            }
            out += "</li>\n";
        }
        out += "</ul>\n";
    }
    if (!neighbours.next.empty()) {
        out += element("h2", own("Next lesson"))
            + element("a", neighbours.nextTitle,
                      fmt::format(R"( rel="next" href="{}")", hrefOf(neighbours.next)));
    }
    return out;
}

std::string sectionOf(const Storyboard& storyboard, std::size_t number)
{
    const auto& step = storyboard.steps[number];
    const auto& own = storyboard.translations.pageTexts;
    if (step.kind == Step::Kind::Verdict) {
        const auto question = storyboard.questionOf(number);
        return fmt::format("<section{}>\n",
                           question ? fmt::format(R"( data-answers="{}")", *question) : "")
            + element("p", own("You were right."), R"( class="if-right")")
            + element("p", own("Not quite."), R"( class="if-wrong")")
            + element("p", step.answer, R"( class="answer")")
            + (step.text == step.answer ? "" : element("p", step.text));
    }
    auto out = "<section>\n" + element("p", step.text);
    for (const auto& choice : step.choices) {
        out +=
            element("button", choice,
                    choice == step.answer ? R"( class="choice" data-right)" : R"( class="choice")");
    }
    return out;
}

/// Returns the HTML body of the page. `notice` is markup that appears below the title.
std::string bodyOf(const Storyboard& storyboard, const SiteNavigation& neighbours,
                   const std::string& notice)
{
    const auto& own = storyboard.translations.pageTexts;
    const auto label = [&](std::string_view text) {
        return fmt::format(R"( aria-label="{0}" title="{0}")", escaped(own(text)));
    };
    std::string dots;
    std::string sections;
    for (std::size_t i = 0; i < storyboard.steps.size(); ++i) {
        dots += fmt::format(R"(<a href="#{}"{}></a>)", i + 1, label(fmt::format("Step {}", i + 1)));
        sections += sectionOf(storyboard, i)
            + element("p", storyboard.paperOf(storyboard.steps[i]), R"( class="paper")")
            + (i + 1 == storyboard.steps.size() ? closingOf(storyboard, neighbours) : "")
            + "</section>\n";
    }
    const auto& card = storyboard.trace().about().card;
    const auto place = neighbours.index.empty()
        ? element("span", storyboard.translations.translate(card.title), R"( class="place")")
        : element("a", "‹ " + neighbours.positionLabel,
                  fmt::format(R"( class="place" href="{}")", hrefOf(neighbours.index)));
    const auto picture = [&](std::string_view id, std::string_view name) {
        return fmt::format(R"(<svg id="{}" role="img" aria-label="{}"></svg>)", id,
                           escaped(own(name)));
    };
    const auto pictures = picture("nodes", "Nodes") + "<div id=\"lower\">"
        + element("button", own("Data"), R"( data-lower="board")")
        + element("button", own("Messages"), R"( data-lower="timeline")") + "</div>"
        + picture("board", "Data") + picture("timeline", "Messages") + picture("gauges", "Metrics");
    return "<header>\n" + place + "<span id=\"clock\"></span>"
        + element("button", "◐", R"( id="shade")" + label("Light or dark"))
        + element("h1", storyboard.title) + "<nav id=\"dots\">" + dots + "</nav>\n" + notice
        + "</header>\n" + "<div id=\"pictures\">" + pictures
        + "</div>\n<main id=\"texts\" aria-live=\"polite\">\n"
        + element("p", storyboard.summary, R"( class="summary")") + sections
        + element("p", own("The pictures need JavaScript and a browser from 2023 or later."),
                  R"( class="lack")")
        + "</main>\n<footer id=\"film-keys\">\n"
        + element("button", "←", R"( id="back")" + label("Back"))
        + element("button", "↻", R"( id="again")" + label("Show this step again"))
        + "<button id=\"play\"" + label("Autoplay") + "></button>\n"
        + element("button", own("Continue"),
                  fmt::format(
                      R"( id="next" data-last="{}")",
                      escaped(own(neighbours.next.empty() ? "From the start" : "Next lesson"))))
        + "</footer>\n";
}

/// Returns the notice that explains why the reader cannot act on the run. A playable page shows the
/// notice only if its engine fails.
std::string noticeOf(const ExportSource& source, const PageTranslations& translations,
                     const SiteNavigation& neighbours)
{
    if (!source.play) {
        return {};
    }
    const auto why = whyNotPlayable(source);
    if (why && source.warn && (why->isOwnProtocol || neighbours.index.empty())) {
        source.warn({std::string(why->sentence), source.file.string()});
    }
    return why ? element("p", translations.pageTexts(why->sentence), R"( class="paper")")
               : element("p",
                         translations.pageTexts(
                             "The simulator does not run in this browser, or has stopped. "
                             "The page shows a static picture of each step."),
                         R"( id="failure" role="alert" hidden)");
}

} // namespace

Result<std::string> linkedPage(const ExportSource& source, const SiteNavigation& neighbours,
                               const Progress& progress)
{
    using Markup = Result<std::string>;
    const bool plays = source.play && !whyNotPlayable(source);
    const bool isInSite = source.play && !neighbours.index.empty();
    const Markup none(boost::system::in_place_value);
    const auto stills = scriptElement(source.resources, "player.js", plays);
    const auto story = stills ? storyboardOf(source, progress) : stills.error();
    if (!story) {
        return story.error();
    }
    const auto player = plays ? playerMarkup(source, story->translations, neighbours) : none;
    const auto film = player ? filmOf(*story, progress, plays) : none;
    const auto site = isInSite ? scriptElement(source.resources, "site.js") : none;
    for (const auto* part : {&player, &film, &site}) {
        if (!*part) {
            return part->error();
        }
    }
    const auto body =
        fmt::format("<body class=\"story{}\"{}>\n{}<script id=\"film\" "
                    "type=\"application/octet-stream\">{}</script>\n{}{}{}</body>",
                    plays && !story->isLesson ? " playground" : "",
                    isInSite ? fmt::format(R"( data-page="{}")", hrefOf(neighbours.pagePath)) : "",
                    bodyOf(*story, neighbours, noticeOf(source, story->translations, neighbours)),
                    compressToBase64(*film), *stills, *site, *player);
    return html({story->title, story->summary, body, plays, isInSite}, story->translations,
                source.resources);
}

Result<std::string> page(const ExportSource& source, const Progress& progress)
{
    return linkedPage(source, {}, progress);
}

} // namespace lightcone::web
