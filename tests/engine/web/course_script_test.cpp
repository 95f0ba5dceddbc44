#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/svg.h"
#include "engine/web/site.h"
#include "engine/web/slides.h"
#include "tests/engine/web/stories.h"
#include "tests/support/sample.h"

#include <fmt/format.h>
#include <unistd.h>

namespace lightcone::web {
namespace {

/// Copies the shipped scenarios, and keeps a sample of them and those that the test asks about.
void copySampleOfScenarios(const std::filesystem::path& to)
{
    std::filesystem::copy(session::scenarioFolder(), to, std::filesystem::copy_options::recursive);
    const auto all = session::scenarioNames();
    auto kept = test::sampleOf(all);
    kept.insert(kept.end(), {"load_balancer/a_retry_storm", "time/happens_before"});
    for (const auto& name : all) {
        if (std::ranges::count(kept, name) == 0) {
            const auto file = to / (name + ".scenario");
            std::filesystem::remove(file);
            std::filesystem::remove(file.parent_path() / "twins" / file.filename());
        }
    }
}

TEST(Course, IsASiteOfSmallPagesThatLinkToEachOther)
{
    const auto folder =
        std::filesystem::temp_directory_path() / fmt::format("lightcone_site_{}", getpid());
    const auto scenarios = folder / "scenarios";
    std::filesystem::create_directories(folder);
    copySampleOfScenarios(scenarios);
    std::vector<std::string> names;
    for (const auto& path : session::learningPaths(scenarios)) {
        for (const auto& lesson : path.lessons) {
            names.push_back((lesson.folder != path.id ? path.id + "/" : "")
                            + session::scenarioName(lesson));
        }
    }
    EXPECT_EQ(std::ranges::count(names, "incidents/load_balancer/a_retry_storm"), 1);
    const SiteOptions options{scenarios, LIGHTCONE_SOURCE_DIR "/resources", "zh_CN"};
    ASSERT_EQ(writeSite(options, folder, {}).value(), names.size());
    const auto index = language::readText(folder / "index.html");
    EXPECT_NE(index.find(">时间与顺序</h2>"), std::string::npos);
    EXPECT_NE(index.find("fill=\"var(--i"), std::string::npos) << "pictures";
    std::vector<std::uintmax_t> sizes;
    for (std::size_t i = 0; i < names.size(); ++i) {
        const auto file = folder / (names[i] + ".html");
        sizes.push_back(std::filesystem::file_size(file));
        EXPECT_NE(index.find("href=\"" + names[i] + ".html\""), std::string::npos) << names[i];
        const auto next = i + 1 < names.size() ? names[i + 1] : "index";
        const std::string up = std::ranges::count(names[i], '/') > 1 ? "../../" : "../";
        EXPECT_NE(language::readText(file).find("href=\"" + up + next + ".html\""),
                  std::string::npos)
            << names[i];
    }
    std::filesystem::remove_all(folder);
    std::ranges::sort(sizes);
    if (test::sampleStride() == 1) { // a sample has another median
        EXPECT_LT(sizes[sizes.size() / 2], 1'000'000);
    }
    EXPECT_LT(sizes.back(), 10'000'000);
}

TEST(Course, EveryTextFitsItsSlideInTypeThatCanBeRead)
{
    const render::SvgMeasure measure;
    for (const auto& name : test::sampleOf(session::lessonNames())) {
        auto source = sourceFor(session::performScenario(name));
        for (const auto* language : {"en", "zh_CN"}) {
            source.language = language;
            const auto all = slides(source, measure, {}).value();
            for (const auto& slide : all) {
                // The texts are drawn last, so this is their last line.
                const auto& last = std::get<render::TextItem>(slide.items.back().shape);
                const auto box = render::textBounds(measure, last);
                EXPECT_LT(box.y + box.height, slideHeight) << name << ": " << last.text;
                EXPECT_GE(last.size, 11) << name << ": " << last.text;
            }
        }
    }
}

} // namespace
} // namespace lightcone::web
