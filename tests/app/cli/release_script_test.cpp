#include "tests/app/cli/program.h"

namespace lightcone::cli {

namespace {

// People's own scenarios rely on the same words and notes as those of the release.
TEST_F(CliTest, TheScenariosOfTheReleaseStillPassUnchanged)
{
    const auto unpack =
        "tar -xzf '" LIGHTCONE_SOURCE_DIR "/tests/app/cli/scenarios_0.1.0.tar.gz' -C " + at("");
    ASSERT_EQ(std::system(unpack.c_str()), 0);
    int count = 0;
    for (const auto& file : std::filesystem::recursive_directory_iterator(folder / "resources")) {
        if (file.is_regular_file()) {
            const auto outcome = cli("run " + file.path().string());
            EXPECT_EQ(outcome.status, 0) << file.path() << '\n' << outcome.out << outcome.err;
            ++count;
        }
    }
    EXPECT_EQ(count, 122);
}

} // namespace

} // namespace lightcone::cli
