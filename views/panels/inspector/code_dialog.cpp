#include "views/panels/inspector/code_dialog.h"

#include "views/common/theme/text.h"
#include "views/panels/inspector/code_view.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QVBoxLayout>

namespace lightcone::panels::inspector {

CodeDialog::CodeDialog(const common::theme::Theme& theme, const QString& rule,
                       std::vector<session::RuleSourceLocation> places, QWidget* parent)
    : QDialog(parent)
    , m_locations(std::move(places))
    , m_code(new CodeView(theme, this))
{
    setWindowTitle(tr("Source code of this rule"));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(840, 600);
    auto* title = new QLabel(rule, this);
    title->setTextFormat(Qt::PlainText);
    title->setProperty("kind", "title");
    title->setWordWrap(true);
    auto* choice = new QComboBox(this);
    choice->setAccessibleName(tr("Source locations"));
    for (const auto& place : m_locations) {
        choice->addItem(tr("%1, line %2 (%3 of %4)")
                            .arg(q(place.file))
                            .arg(place.line)
                            .arg(choice->count() + 1)
                            .arg(m_locations.size()));
    }
    m_code->setAccessibleName(windowTitle());
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    auto* foot = new QHBoxLayout;
    foot->addWidget(choice);
    foot->addWidget(buttons, 1);
    auto* column = new QVBoxLayout(this);
    column->addWidget(title);
    column->addWidget(m_code, 1);
    column->addLayout(foot);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(choice, &QComboBox::currentIndexChanged, this, &CodeDialog::showLocation);
    showLocation(0);
}

void CodeDialog::showLocation(int index)
{
    m_code->showLocation(m_locations.at(static_cast<std::size_t>(index)));
}

} // namespace lightcone::panels::inspector
