#include "views/window/recovery/recovery_dialog.h"

#include "engine/core/output_file.h"
#include "engine/session/runner/recording.h"
#include "engine/session/saving/saved_branches.h"
#include "engine/session/sources/recorded/recorded_source.h"
#include "engine/session/sources/simulated/simulated_source.h"
#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"
#include "views/common/theme/theme.h"
#include "views/dialogs/exports/ask_save_path.h"

#include <QFile>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QVBoxLayout>

#include <utility>

namespace lightcone::window {
namespace {

/// Restores a session from an autosaved copy. Sets `whole` to whether everything was restored.
Result<std::unique_ptr<session::Session>> sessionOfCopy(const UnsavedCopy& copy,
                                                        const UnsavedCopy::Content& content,
                                                        const Progress& progress, bool& whole)
{
    if (content.recorded) {
        const auto recording = session::openRecording(copy.recordingFile().toStdString(), progress);
        if (!recording) {
            return recording.error();
        }
        whole = !recording->damage;
        return session::recordedSession(*recording);
    }
    auto branches = session::restoreBranches(content.session, copy.file().toStdString(), progress,
                                             session::BranchesToSimulate::Current);
    if (!branches) {
        return branches.error();
    }
    whole = std::ranges::all_of(*branches, [](const auto& each) { return each.notice.empty(); });
    return session::restoredSession(std::move(*branches));
}

Result<void> saveRecordingOfCopy(const UnsavedCopy& copy, const QString& path, FileAccess access)
{
    QFile in(copy.recordingFile());
    const auto bytes = in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
    if (in.error() != QFile::NoError) {
        return Error{"cannot be read: " + in.errorString().toStdString(),
                     in.fileName().toStdString()};
    }
    return writeFile(path.toStdString(), {bytes.data(), static_cast<std::size_t>(bytes.size())},
                     access);
}

} // namespace

RecoveryDialog::RecoveryDialog(std::vector<std::shared_ptr<UnsavedCopy>> copies, Autosave& autosave,
                               FileCommands& files, QWidget* parent)
    : QDialog(parent)
    , m_autosave(autosave)
    , m_files(files)
    , m_heading(new QLabel(this))
    , m_list(new QTreeWidget(this))
    , m_detail(new QLabel(this))
    , m_recover(new QPushButton(tr("&Recover"), this))
    , m_save(new QPushButton(tr("&Save as…"), this))
    , m_discard(new QPushButton(tr("&Discard"), this))
    , m_later(new QPushButton(this))
{
    setWindowTitle(tr("Recover unsaved work"));
    resize(660, 340);
    for (auto* label : {m_heading, m_detail}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    m_detail->setObjectName("detail");
    m_detail->setProperty("kind", "muted");
    m_detail->setMinimumHeight(2 * m_detail->fontMetrics().lineSpacing());
    m_detail->setAlignment(Qt::AlignTop);
    m_recover->setObjectName("recover");
    m_save->setObjectName("save");
    m_discard->setObjectName("discard");
    m_later->setObjectName("later");
    m_list->setHeaderLabels({tr("Run"), tr("Last change"), tr("Content")});
    m_list->setAccessibleName(tr("Unsaved sessions"));
    m_list->setRootIsDecorated(false);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(2, QHeaderView::Stretch);
    for (auto& copy : copies) {
        auto content = copy->read();
        addRow(m_copies.emplace_back(RecoverableCopy{std::move(copy), std::move(content)}));
    }
    auto* row = new QHBoxLayout;
    row->addWidget(m_discard);
    row->addWidget(m_save);
    row->addStretch(1);
    row->addWidget(m_later);
    row->addWidget(m_recover);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(common::theme::Space::wide, common::theme::Space::wide,
                               common::theme::Space::wide, common::theme::Space::wide);
    column->setSpacing(common::theme::Space::medium);
    column->addWidget(m_heading);
    column->addWidget(m_list, 1);
    column->addWidget(m_detail);
    column->addLayout(row);
    m_list->setCurrentItem(m_list->topLevelItem(0));
    connect(m_list, &QTreeWidget::itemSelectionChanged, this, &RecoveryDialog::refresh);
    connect(m_list, &QTreeWidget::itemDoubleClicked, m_recover, &QPushButton::click,
            Qt::QueuedConnection);
    connect(m_recover, &QPushButton::clicked, this, &RecoveryDialog::recover);
    connect(m_save, &QPushButton::clicked, this, &RecoveryDialog::saveAs);
    connect(m_discard, &QPushButton::clicked, this, &RecoveryDialog::discard);
    connect(m_later, &QPushButton::clicked, this, &QDialog::reject);
    refresh();
}

void RecoveryDialog::addRow(const RecoverableCopy& offer)
{
    const auto& content = offer.content;
    QStringList names;
    if (const auto branches = session::readBranches(content.session, {})) {
        for (const auto& branch : *branches) {
            names << q(branch.name);
        }
    }
    const auto summary = content.recorded ? tr("Trace with notes")
        : content.damaged                 ? tr("Damaged")
        : content.simulated               ? tr("Branches: %1").arg(names.join(QStringLiteral(", ")))
                                          : tr("Scenario only");
    auto* item = new QTreeWidgetItem(
        m_list,
        QStringList{content.damaged ? tr("Unknown") : content.name,
                    offer.copy->writtenAt().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss")),
                    summary});
    const auto& saved = content.sessionFile.path;
    item->setToolTip(0, plainTooltip(saved.isEmpty() ? content.path : saved));
    item->setToolTip(2, plainTooltip(summary));
}

const RecoveryDialog::RecoverableCopy* RecoveryDialog::selectedCopy() const
{
    const int row = m_list->indexOfTopLevelItem(m_list->selectedItems().value(0));
    return row < 0 ? nullptr : &m_copies[static_cast<std::size_t>(row)];
}

void RecoveryDialog::refresh()
{
    const auto* offer = selectedCopy();
    const bool opens = offer != nullptr && offer->canOpen();
    const bool suspect = opens && offer->copy->isMarkedOpening();
    m_heading->setText(m_copies.empty()
                           ? tr("There is no unsaved work to recover.")
                           : tr("Lightcone quit before this work was saved. You can also recover "
                                "it later, under File ▸ Recover unsaved work."));
    m_later->setText(m_copies.empty() ? tr("&Close") : tr("&Later"));
    m_recover->setEnabled(opens);
    m_save->setEnabled(offer != nullptr);
    m_discard->setEnabled(offer != nullptr);
    (opens && !suspect ? m_recover : m_later)->setDefault(true);
    if (offer == nullptr) {
        m_detail->clear();
    } else if (offer->content.damaged && !opens) {
        m_detail->setText(tr("This copy is incomplete or was changed. You can save what is left "
                             "of it, and repair it in a text editor."));
    } else if (!opens) {
        m_detail->setText(tr("This run used real processes, which recovery does not start. Save "
                             "the scenario and open it to run them again."));
    } else if (suspect) {
        m_detail->setText(tr("Lightcone quit while opening this copy, and may do so again. You can "
                             "save the copy without opening it."));
    } else if (offer->content.recorded) {
        m_detail->setText(tr("The trace opens with your notes."));
    } else {
        m_detail->setText(tr("The session opens with its branches, actions and notes."));
    }
}

void RecoveryDialog::recover()
{
    const auto offer = *selectedCopy();
    const auto& content = offer.content;
    bool whole = false;
    const auto open = [&](const Progress& progress) -> Result<std::unique_ptr<session::Session>> {
        offer.copy->markOpening(true);
        auto opened = sessionOfCopy(*offer.copy, content, progress, whole);
        if (!opened) {
            offer.copy->markOpening(false);
        }
        return opened;
    };
    // Without a stored checksum, a change of the file cannot be detected, so Save asks for a name.
    const bool knowsFile = !content.sessionFile.checksum.isEmpty();
    if (!m_files.replaceRun({content.path, tr("Recovering %1…").arg(content.name),
                             tr("Cannot recover %1").arg(content.name), open})) {
        offer.copy->markOpening(false);
        refresh();
        return;
    }
    m_files.markRecovered(knowsFile ? content.sessionFile : SessionFile());
    if (whole) {
        m_autosave.adoptCopy(offer.copy);
    } else {
        // Keep the copy, because it contains more than the recovered run.
        offer.copy->markOpening(false);
    }
    accept();
    m_files.announceOpened(content.session);
}

void RecoveryDialog::saveAs()
{
    const auto& content = selectedCopy()->content;
    const auto name = suggestedFile(content.path) + "-recovered";
    const auto path = content.recorded
        ? dialogs::exports::askSavePath(this, tr("Save trace"), name + ".lightcone",
                                        tr("Traces (*.lightcone)"))
        : dialogs::exports::askSavePath(this, tr("Save session"), name + ".scenario",
                                        tr("Scenarios (*.scenario)"));
    if (path.isEmpty()) {
        return;
    }
    const auto written = content.recorded
        ? saveRecordingOfCopy(*selectedCopy()->copy, path, content.access)
        : writeFile(path.toStdString(), content.session, content.access);
    if (!written) {
        m_detail->setText(common::run::errorText(written.error()));
        return;
    }
    m_files.addRecent(path);
    removeChosen(tr("Saved as %1.").arg(path));
}

void RecoveryDialog::discard()
{
    removeChosen({});
    if (m_copies.empty()) {
        reject();
    }
}

/// Removes the selected copy. No row is selected afterwards, so that a double click cannot remove
/// two copies.
void RecoveryDialog::removeChosen(const QString& message)
{
    const auto row = selectedCopy() - m_copies.data();
    if (const auto removed = selectedCopy()->copy->remove(); !removed) {
        m_detail->setText((message + u' ' + common::run::errorText(removed.error())).trimmed());
        return;
    }
    m_later->setFocus();
    {
        const QSignalBlocker quiet(m_list);
        delete m_list->takeTopLevelItem(static_cast<int>(row));
        m_copies.erase(m_copies.begin() + row);
        m_list->clearSelection();
    }
    refresh();
    m_detail->setText(message);
}

} // namespace lightcone::window
